/* SPDX-License-Identifier: Apache-2.0 */

import assert from 'node:assert/strict';
import test from 'node:test';
import {trials} from './random.mjs';
import {differences, digest, fillIn, follow, longTexts} from './script.mjs';

/** @param {import('./random.mjs').Random} random */
function someNote(random) {
  const ids = new Set(Array.from({length: random.below(8)}, () => random.pick('abcdef')));
  return {
    name: random.pick('xy'),
    config: {look: random.pick('xy')},
    info: {isRunning: random.pick([true, false])},
    noteForms: {},
    noteParams: {value: random.pick([[], [1], [1, 2], ''])},
    paragraphs: [...ids].map((id) => ({id, status: random.pick('xy'), results: {msg: [random.pick('xy')]}})),
  };
}

test('the differences turn one note into the other', () => trials(500, (random) => {
  const [old, note] = [someNote(random), someNote(random)];
  differences(old, note, new Set()).forEach((message) => follow(old, message));
  assert.deepEqual(old, note);
  assert.deepEqual(differences(old, note, new Set()), []);
}));

test('the order of keys and absent values are no difference', () => {
  const note = (config) => ({paragraphs: [{id: 'a', config}]});
  assert.deepEqual(differences(note({a: 1, b: 2, c: null}), note({b: 2, a: 1}), new Set()), []);
});

test('known texts are filled in', () => {
  const text = 'x'.repeat(128);
  const note = (data) => ({paragraphs: [{title: null, results: [{data}]}]});
  const received = note({clusterKnown: digest(text)});
  fillIn(received, longTexts(note(text)));
  assert.deepEqual(received, note(text));
});
