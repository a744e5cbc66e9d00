// Loaded before each test file. Ends the process if a test hangs, and names that test.
// Before Node.js 24, `--test-timeout` applies to a whole file and names only that.
import { afterEach, beforeEach } from 'node:test';
import { isMainThread } from 'node:worker_threads';

const LIMIT_SECONDS = Number(process.env.TEST_TIME_LIMIT ?? 1200);

// The programs and worker threads that the tests start inherit the option that loads this file.
if (isMainThread && process.argv[1]?.endsWith('.test.mjs')) {
  const timers = new Map();
  beforeEach((test) => {
    const exit = () => {
      console.error(`"${test.name}" did not finish within ${LIMIT_SECONDS} s`);
      process.exit(1);
    };
    timers.set(test.signal, setTimeout(exit, LIMIT_SECONDS * 1000).unref());
  });
  afterEach((test) => clearTimeout(timers.get(test.signal)));
}
