/** Loaded first by every entry point. If the package was bundled, it throws an error that explains the fix. */

/** @internal The hint that explains how to exclude this package from a bundle. */
export const KEEP_OUT =
  'keep `palette-maas` out of bundles: name it in `serverExternalPackages` of Next.js, `external` of esbuild or `externals` of webpack';

try {
  // Bundles in the form of ES modules have no `require`, not even for Node's own modules.
  require('node:fs');
} catch (cause) {
  throw new Error(`palette-maas: its native part cannot be loaded from here; ${KEEP_OUT}`, { cause });
}
