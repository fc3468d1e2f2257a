/* SPDX-License-Identifier: Apache-2.0 */

import assert from 'node:assert/strict';
import test from 'node:test';
import {trials} from './random.mjs';
import {applyPatch, changed, digest, encodeHalves, hunks, makePatch, merge, movedSelection, startOfPatch} from './script.mjs';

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

test('a patch tells where its author has typed', () => trials(1000, (random) => {
  const [start, typed, end] = [someText(random), random.pick(PIECES) + someText(random), someText(random)];
  const [base, text] = [start + end, start + typed + end];
  const patch = makePatch(base, text, start.length);
  assert.equal(applyPatch(base, patch), text);
  assert.deepEqual(hunks(base, text, startOfPatch(patch)), [{from: start.length, to: start.length, text: typed}]);
}));

test('a wrong position changes no text, and splits no character or line end', () => trials(3000, (random) => {
  const [base, text] = [1, 2].map(() => someText(random, ['\r\n', '\u{1f600}']));
  const at = random.below(base.length + 2);
  assert.equal(applyPatch(base, makePatch(base, text, at)), text);
  assert.equal(changed(base, hunks(base, text, at)), text);
  hunks(base, text, at).forEach(({from}) => assert.doesNotMatch(base.slice(0, from), /\p{Cs}|\r$/u));
}));

test("Zeppelin's patches can begin and end inside a surrogate pair", () => trials(1000, (random) => {
  const [base, added] = [1, 2].map(() => someText(random, [...PIECES, '%u1234']));
  const at = random.below(base.length + 1);
  const lines = [` ${base.slice(0, at)}`, `+${added}`, ` ${base.slice(at)}`].map((line) => line[0] + encodeHalves(line.slice(1), encodeURI));
  assert.equal(applyPatch(base, `@@ -1,1 +1,1 @@\n${lines.join('\n')}\n`), base.slice(0, at) + added + base.slice(at));
}));

for (const [before, text, after] of [
  ['# todo[]', '# todo\nmilk', '# todo[]\nmilk'],
  ['a[]b', 'a-b', 'a[]-b'],
  ['a\n[]', 'a\nb\n', 'a\n[]b\n'],
  ['a\n[]c', 'a\nb\nc', 'a\nb\n[]c'],
  ['a[b]c', 'a-b-c', 'a-[b]-c'],
  ['a]b[c', 'a-b-c', 'a-]b[-c'],
  ['one tw[]o end', 'one end', 'one []end'],
  ['a b[] c', 'xyz b d', 'xyz b[] d'],
]) {
  test(`the selection ${JSON.stringify(before)} becomes ${JSON.stringify(after)}`, () => {
    const endsIn = (marked) => [marked.replace(']', '').indexOf('['), marked.replace('[', '').indexOf(']')];
    const base = before.replace(/[[\]]/g, '');
    const moved = movedSelection(base, hunks(base, text), endsIn(before));
    assert.deepEqual(moved, endsIn(after));
  });
}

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
