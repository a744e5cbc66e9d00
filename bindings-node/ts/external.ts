/** Loaded first by every entry point. If the package was bundled, it throws an error that explains the fix. */

/** @internal The hint that explains how to exclude this package from a bundle. */
export const KEEP_OUT =
  'exclude `palette-maas` from your bundle: add it to `serverExternalPackages` (Next.js), `external` (esbuild) or `externals` (webpack)';

try {
  // ES module bundles have no `require`, not even for Node's own modules.
  require('node:fs');
} catch (cause) {
  throw new Error(`palette-maas: cannot load the native module from a bundle; ${KEEP_OUT}`, { cause });
}
