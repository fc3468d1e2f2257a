/* SPDX-License-Identifier: Apache-2.0 */
/* The rules of dev/lint.sh. Files named *.js run in a browser, and files named *.mjs in Node. */

import js from '@eslint/js';
import globals from 'globals';

export default [
  js.configs.recommended,
  {
    languageOptions: {ecmaVersion: 2022},
    rules: {
      'curly': 'error',
      'eqeqeq': 'error',
      'no-var': 'error',
      'prefer-const': 'error',
      /* MenuEntry joins scripts into one line, where no line end can replace a semicolon. */
      'semi': 'error',
    },
  },
  {files: ['**/*.js'], languageOptions: {globals: globals.browser}},
  {files: ['**/*.mjs'], languageOptions: {globals: globals.nodeBuiltin}},
  {files: ['**/src/test/resources/**/*.js'], languageOptions: {sourceType: 'script'}},
];
