/* SPDX-License-Identifier: Apache-2.0 */

import assert from 'node:assert/strict';
import test from 'node:test';
import {trials} from './random.mjs';
import {applyPatch, changed, digest, hunks, makePatch, merge} from './script.mjs';

const PIECES = ['a', 'b', 'word', ' ', '\r\n', '%20', '+', '@@', '\u00e4', '\u{1f600}', '\u{1f601}', '\u{1fa00}'];

/** @param {import('./random.mjs').Random} random */
function someText(random, pieces = PIECES) {
  return Array.from({length: random.below(14)}, () => random.pick(pieces)).join('');
}

test('hunks give the new text, and split no character or line end', () => trials(1000, (random) => {
  const [base, text] = [someText(random), someText(random)];
  const found = hunks(base, text);
  assert.equal(changed(base, found), text);
  for (const hunk of found) {
    [base.slice(0, hunk.from), base.slice(0, hunk.to), hunk.text].forEach((part) => assert.doesNotMatch(part, /\p{Cs}|\r$/u));
  }
  assert.deepEqual(hunks(base, base), []);
}));

test('a patch gives the new text', () => trials(1000, (random) => {
  const [start, end] = [someText(random), someText(random)];
  const [base, text] = [start + someText(random) + end, start + someText(random) + end];
  assert.equal(applyPatch(base, makePatch(base, text)), text);
}));

test('a patch for another text is refused', () => {
  assert.equal(applyPatch('other', makePatch('one', 'two')), undefined);
});

test('changes of different parts are merged exactly', () => trials(1000, (random) => {
  const [a, b, c, d] = [1, 2, 3, 4].map(() => someText(random, ['a', 'b', ' ', '\n']));
  assert.deepEqual(merge(`${a}< | >${b}`, `${c}< | >${b}`, `${a}< | >${d}`), {text: `${c}< | >${d}`, conflict: false});
}));

test('a merge keeps the new words of both sides', () => trials(1000, (random) => {
  const [mine, theirs] = ['MINE', 'TOP'].map((word) => someText(random) + word + someText(random));
  assert.deepEqual(merge(someText(random), mine, theirs).text.match(/MINE|TOP/g).sort(), ['MINE', 'TOP']);
}));

test('a merge invents no word', () => trials(3000, (random) => {
  const pieces = ['1', '2', '3', '-', ' ', '\n'];
  const base = someText(random, pieces);
  const edited = (text) => [...text, ''].map((key) => random.below(6) ? key : random.pick(['', key]) + random.pick(['', ...pieces])).join('');
  const [mine, theirs] = [edited(base), edited(base)];
  const typed = ` ${mine} ${theirs}`.split(/\s+/);
  assert.deepEqual(merge(base, mine, theirs).text.split(/\s+/).filter((word) => !typed.includes(word)), [],
    JSON.stringify([base, mine, theirs]));
}));

test('two deleted line ends do not join words', () => {
  assert.doesNotMatch(merge('222\n\n1 ', '222\n1 ', '2222\n1 ').text, /21/);
});

test('two moves of a line, and two changes of an indentation, are conflicts', () => {
  assert.ok(merge('a\nrun()\nb\nc\nd\n', 'a\nb\nc\nrun()\nd\n', 'a\nb\nc\nd\nrun()\n').conflict);
  assert.equal(merge('  a', '    a', '      a').text, '      a\n    a');
});

test('a word and a line that are added at the same end are no conflict', () => {
  assert.deepEqual(merge('a', 'a b', 'a\nc'), {text: 'a b\nc', conflict: false});
});

test('two replacements of a word give both lines', () => {
  assert.deepEqual(merge('a\nx = cat', 'a\nx = cow', 'a\nx = hut'), {text: 'a\nx = hut\nx = cow', conflict: true,
    seams: [`${digest('x = hut')}+${digest('x = cow')}`]});
});

test('line ends of Windows are no change', () => {
  assert.deepEqual(merge('a\nb\n', 'ax\r\nb\r\n', 'a\r\nby\r\n'), {text: 'ax\nby\n', conflict: false});
});

test('long texts are compared', () => {
  const [base, text] = ['a\n'.repeat(20000), 'b\n'.repeat(20000)];
  assert.equal(changed(base, hunks(base, text)), text);
});
