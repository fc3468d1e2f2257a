/* SPDX-License-Identifier: Apache-2.0 */
/* The script uses an editor only if its kind and its paragraph are certain. */

import assert from 'node:assert/strict';
import test from 'node:test';
import {Editors, keepingTitle} from './script.mjs';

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

/** What the classic interface gets while the cursor is in the box of this value. */
function besideBox(model, dirty, op, data) {
  const scope = {paragraph: {id: 'a', title: 'typed'}, note: {config: {noteFormTitle: 'typed'}}};
  Object.assign(globalThis, {
    window: {angular: {element: () => ({scope: () => scope})}},
    document: {activeElement: {matches: () => dirty, getAttribute: () => model}},
  });
  return keepingTitle({op, data}).data;
}

test('in the classic interface, a status leaves the title that is being typed', () => {
  const shown = (id, dirty) => besideBox('paragraph.title', dirty, 'PARAGRAPH', {paragraph: {id, title: 'saved', status: 'FINISHED'}});
  assert.deepEqual(shown('a', true).paragraph, {id: 'a', title: 'typed', status: 'FINISHED'});
  assert.deepEqual([shown('a', false).paragraph.title, shown('b', true).paragraph.title], ['saved', 'saved']);
});

test('in the classic interface, a rename leaves the title of the forms that is being typed', () => {
  const shown = (model) => besideBox(model, true, 'NOTE_UPDATED', {name: 'n', config: {noteFormTitle: 'saved', cron: 'c'}});
  assert.deepEqual(shown('note.config.noteFormTitle'), {name: 'n', config: {noteFormTitle: 'typed', cron: 'c'}});
  assert.equal(shown('paragraph.title').config.noteFormTitle, 'saved');
});
