/* SPDX-License-Identifier: Apache-2.0 */
/* Loads the modules that need no browser. They are joined as MenuEntry.java joins them. */

import {readFileSync} from 'node:fs';
import {runInThisContext} from 'node:vm';

const FOLDER = new URL('../../main/resources/org/apache/zeppelin/clustering/zeppelin/config/page/', import.meta.url);

const source = ['text', 'note', 'fields', 'premises', 'conflicts', 'personal', 'edits', 'exchange', 'link', 'editors', 'refusals',
  'past'].map((name) => readFileSync(new URL(`${name}.js`, FOLDER), 'ascii')).join('');
const names = source.match(/(?<=^export \w+ )\w+/gm);
const line = source.replace(/\/\*[* ].*?\*\//gs, '').replace(/^(import .*|export )/gm, '').replace(/\s*\n\s*/g, ' ');

export const {
  applyPatch, changed, differences, digest, Editors, encodeHalves, Exchange, fillIn, follow, guardCalls, hunks, keepingTitle, Link,
  longTexts, makePatch, merge, movedSelection, Past, signsIn, startOfPatch, tellRefusedLogins, tellRefusedSettings,
} = runInThisContext(`(function () {'use strict';${line} return {${names}};})()`);
