import js from '@eslint/js';
import { defineConfig } from 'eslint/config';
import globals from 'globals';
import typescript from 'typescript-eslint';

export default defineConfig(
  js.configs.recommended,
  {
    // check.py selects the files. A function also matches scripts without an extension.
    files: [() => true],
    languageOptions: { globals: globals.nodeBuiltin },
    rules: { eqeqeq: ['error', 'smart'], 'no-var': 'error', 'prefer-const': 'error' },
  },
  { files: ['**/*.{js,cjs}'], languageOptions: { globals: globals.node } },
  { files: ['**/*.{ts,cts,mts,tsx}'], extends: [typescript.configs.recommended] },
);
