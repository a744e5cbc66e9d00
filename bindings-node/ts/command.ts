#!/usr/bin/env node
/** @internal The command `palette-maas`. */

import { runCommand } from './native.js';

// The CLI handles these signals and reports what it has changed. Without a listener, Node would exit immediately.
for (const signal of ['SIGINT', 'SIGTERM'] as const) process.on(signal, () => {});
process.exit(runCommand([process.execPath, __filename], process.argv.slice(2)));
