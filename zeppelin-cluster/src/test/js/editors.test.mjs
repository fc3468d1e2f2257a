/* SPDX-License-Identifier: Apache-2.0 */
/* The script uses an editor only if its kind and its paragraph are certain. */

import assert from 'node:assert/strict';
import test from 'node:test';
import {Editors} from './script.mjs';

const MONACO = {Uri: {parse: (uri) => uri}, editor: {getModel: (uri) => ({getValue: () => `text of ${uri}`})}};

const element = (more) => ({isConnected: true, dataset: {}, contains: () => false, ...more});
const box = (uri) => element({querySelector: () => uri ? element({dataset: {uri}}) : null});

/** What the script reads in the paragraphs "a" and "b" of such a page. */
function textsIn({monaco, boxes = [], byId = {}}) {
  Object.assign(globalThis, {
    addEventListener() {},
    window: {monaco},
    document: {getElementById: (id) => byId[id] ?? null, getElementsByTagName: () => boxes},
  });
  const editors = new Editors();
  editors.expect({op: 'NOTE', data: {note: {paragraphs: [{id: 'a'}, {id: 'b'}]}}});
  return ['a', 'b'].map((id) => editors.of(id, () => {})?.read());
}

test('in the classic interface, only Ace is read', () => {
  const editor = {getSession: () => ({getDocument: () => ({getValue: () => 'typed'})})};
  assert.deepEqual(textsIn({byId: {a_editor: element({env: {editor}}), b_editor: element()}}), ['typed', undefined]);
});

test('in the new interface, only Monaco is read', () => {
  assert.deepEqual(textsIn({monaco: MONACO, boxes: [box(), box('2')]}), [undefined, 'text of 2']);
});

test('Monaco is left alone if the page does not publish its API', () => {
  assert.deepEqual(textsIn({boxes: [box('1'), box('2')]}), [undefined, undefined]);
});

test('no editor is read if the page draws only some paragraphs', () => {
  assert.deepEqual(textsIn({monaco: MONACO, boxes: [box('2')]}), [undefined, undefined]);
});
