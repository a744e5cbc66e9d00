/** Extra CA certificates that Node trusts. */

import { readFileSync } from 'node:fs';

/** @internal Returns the path in `NODE_EXTRA_CA_CERTS`. Node ignores an unusable file and prints a warning. */
export function extraAuthorities(): string | undefined {
  const file = process.env['NODE_EXTRA_CA_CERTS'];
  if (!file) return undefined;
  let reason = `${file} contains no certificate`;
  try {
    if (readFileSync(file, 'latin1').includes('-----BEGIN CERTIFICATE-----')) return file;
  } catch (error) {
    reason = (error as Error).message;
  }
  process.emitWarning(`NODE_EXTRA_CA_CERTS is ignored: ${reason}`, 'PaletteMaasWarning');
  return undefined;
}
