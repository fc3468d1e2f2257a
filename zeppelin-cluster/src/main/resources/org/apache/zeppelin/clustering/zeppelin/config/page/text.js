/* SPDX-License-Identifier: Apache-2.0 */
/* Compares, merges and patches the texts of paragraphs. All positions count UTF-16 code units. */

/** @typedef {{from: number, to: number, text: string}} Hunk Replaces a range of a text. */

/** A comparison with more steps gives one hunk for all that differs. */
const MAX_STEPS = 4e6;
const LINES = /[^\n]*\n|[^\n]+/g;

/** A word ends only at white space: a date, a path or `limit=100` is one. */
const WORDS = /\S+|\r\n|\s/g;
const CHARACTERS = /\r\n|[^]/gu;

/** The characters around a change that Zeppelin's patches have. */
const CONTEXT = 4;

/**
 * Identifies a text. TextDigest.java computes the same.
 * @param {string} text
 */
export function digest(text) {
  let first = 0;
  let second = 0;
  for (let i = 0; i < text.length; i++) {
    const unit = text.charCodeAt(i);
    first = Math.imul(first ^ unit, 0x01000193);
    second = Math.imul(second + unit, 0x5bd1e995);
    second ^= second >>> 15;
  }
  return [text.length, first >>> 0, second >>> 0].map((part) => part.toString(36)).join('.');
}

/**
 * A text without what editors change by themselves: the ends of lines, and a byte order mark.
 * @param {string | undefined} text
 */
function unified(text) {
  return (text ?? '').replace(/^\ufeff/, '').replace(/\r\n?/g, '\n');
}

/**
 * The same lines in a form that editors leave alone. Zeppelin would take their change for one of the user, and save it.
 * @param {string | undefined} text
 */
export function forEditors(text) {
  return text === unified(text).replaceAll('\n', '\r\n') ? text : unified(text);
}

/**
 * @param {string | undefined} a
 * @param {string | undefined} b
 */
export function sameLines(a, b) {
  return unified(a) === unified(b);
}

/**
 * True if the position is between the two halves of a character.
 * @param {string} text
 * @param {number} at
 */
function splitsCharacter(text, at) {
  return at > 0 && (text.charCodeAt(at) & 0xfc00) === 0xdc00;
}

/**
 * The numbers of equal items at the start and at the end.
 * @param {ArrayLike<string>} a
 * @param {ArrayLike<string>} b
 */
function commonEnds(a, b) {
  const most = Math.min(a.length, b.length);
  let start = 0;
  while (start < most && a[start] === b[start]) {
    start++;
  }
  let end = 0;
  while (start + end < most && a[a.length - 1 - end] === b[b.length - 1 - end]) {
    end++;
  }
  return [start, end];
}

/**
 * @param {string} base
 * @param {Hunk} hunk
 * @returns {Hunk} without the characters at its ends that do not change
 */
function trimmed(base, {from, to, text}) {
  let [start, end] = commonEnds(base.slice(from, to), text);
  start -= Number(splitsCharacter(text, start));
  end -= Number(splitsCharacter(text, text.length - end));
  return {from: from + start, to: to - end, text: text.slice(start, text.length - end)};
}

/**
 * Divides a hunk at the longest common subsequence of its tokens.
 * @param {string} base
 * @param {Hunk} hunk
 * @param {RegExp} token
 * @returns {Hunk[]}
 */
function refined(base, hunk, token) {
  const old = base.slice(hunk.from, hunk.to).match(token) ?? [];
  const fresh = hunk.text.match(token) ?? [];
  const [start, end] = commonEnds(old, fresh);
  const a = old.slice(start, old.length - end);
  const b = fresh.slice(start, fresh.length - end);
  if (a.length * b.length > MAX_STEPS) {
    return [hunk];
  }
  const row = b.length + 1;
  const common = new Uint16Array((a.length + 1) * row);
  for (let i = a.length - 1; i >= 0; i--) {
    for (let j = b.length - 1; j >= 0; j--) {
      const cell = i * row + j;
      common[cell] = a[i] === b[j] ? common[cell + row + 1] + 1 : Math.max(common[cell + row], common[cell + 1]);
    }
  }
  /** @type {Hunk[]} */
  const found = [];
  let at = hunk.from + old.slice(0, start).join('').length;
  for (let i = 0, j = 0; i < a.length || j < b.length;) {
    if (a[i] === b[j]) {
      at += a[i++].length;
      j++;
      continue;
    }
    if (found.at(-1)?.to !== at) {
      found.push({from: at, to: at, text: ''});
    }
    const last = found[found.length - 1];
    if (j === b.length || (i < a.length && common[(i + 1) * row + j] >= common[i * row + j + 1])) {
      at += a[i++].length;
      last.to = at;
    } else {
      last.text += b[j++];
    }
  }
  return found;
}

/**
 * The changes from one text to another as whole words, in the order of their positions.
 * @param {string} base
 * @param {string} text
 */
function wordHunks(base, text) {
  return refined(base, {from: 0, to: base.length, text}, LINES).flatMap((hunk) => refined(base, hunk, WORDS));
}

/**
 * The change as one insertion at this position, if it can be that. Two texts alone do not tell which of two equal
 * characters is new, such as which of two line ends.
 * @param {string} base
 * @param {string} text
 * @param {number} at
 * @returns {Hunk | undefined}
 */
function insertion(base, text, at = Infinity) {
  const added = text.slice(at, at + text.length - base.length);
  const fits = added && !splitsCharacter(base, at) && base[at - 1] !== '\r' && text === base.slice(0, at) + added + base.slice(at);
  return fits ? {from: at, to: at, text: added} : undefined;
}

/**
 * The same changes as single characters, which move a cursor least.
 * @param {string} base
 * @param {string} text
 * @param {number} [at] where the author of the text has probably typed
 */
export function hunks(base, text, at) {
  const typed = insertion(base, text, at);
  return typed ? [typed] : wordHunks(base, text).flatMap((hunk) => refined(base, trimmed(base, hunk), CHARACTERS));
}

/**
 * Where a selection is after the changes of somebody else. What they insert at its ends stays outside. A cursor stays
 * in front of an insertion, because their own cursor is behind it. At the start of a line, it stays with that line.
 * @param {string} base
 * @param {Hunk[]} changes
 * @param {number[]} ends in any order; equal for a cursor
 */
export function movedSelection(base, changes, ends) {
  return ends.map((end) => changes.reduce((moved, {from, to, text}) => {
    const beginsLine = text.endsWith('\n') && (base[end - 1] ?? '\n') === '\n' && /[^\r\n]/.test(base.charAt(end));
    const passes = from < end || (to === end && (end < Math.max(...ends) || beginsLine));
    return passes ? moved + from + text.length - Math.min(to, end) : moved;
  }, end));
}

/**
 * Returns a range of the text with these changes.
 * @param {string} base
 * @param {Hunk[]} changes
 */
export function changed(base, changes, from = 0, to = base.length) {
  let text = '';
  let at = from;
  for (const hunk of changes) {
    text += base.slice(at, hunk.from) + hunk.text;
    at = hunk.to;
  }
  return text + base.slice(at, to);
}

/** @param {string} text */
export function filledLines(text) {
  return text.split(/\r?\n/).filter((line) => /[^ \t]/.test(line));
}

/**
 * The words and indentations of a text.
 * @param {string} text
 */
function meanings(text) {
  return text.match(/^[ \t]+(?=\S)|\S+/gm) ?? [];
}

/**
 * Whether a merge has doubled a line, because both have moved it.
 * @param {string[]} texts base, both versions and the result
 */
function doublesLine(texts) {
  const [base, mine, theirs, result] = texts.map((text) =>
    filledLines(text).reduce((counts, line) => counts.set(line, (counts.get(line) ?? 0) + 1), new Map()));
  return [...base].some(([line, count]) => mine.get(line) === count && theirs.get(line) === count && result.get(line) > count);
}

/**
 * Joins two changed versions of a text. Where both have changed the same word, the result has both
 * versions of those lines. Each word of the result is in one of the versions.
 * @param {string} base
 * @param {string} mine
 * @param {string} theirs
 * @returns {{text: string, conflict: boolean, seams?: string[]}} with a conflict, a person should check the text;
 *   seams: the digests of the two lines at which one version ends and the other begins
 */
export function merge(base, mine, theirs) {
  if (theirs === base || theirs === mine || mine === base) {
    return {text: mine === base ? theirs : mine, conflict: false};
  }
  [base, mine, theirs] = [base, mine, theirs].map(unified);
  const own = new Set(wordHunks(base, mine));
  const newLine = (/** @type {Hunk} */ {text}) => Number(text[0] === '\n');
  const all = [...wordHunks(base, theirs), ...own].sort((a, b) => a.from - b.from || a.to - b.to || newLine(a) - newLine(b));
  /** @type {{from: number, to: number, changes: Hunk[]}[]} */
  const blocks = [];
  for (const hunk of all) {
    const from = hunk.from === 0 ? 0 : base.lastIndexOf('\n', hunk.from - 1) + 1;
    const endsLine = hunk.text ? hunk.text.endsWith('\n') : hunk.from === from;
    const to = hunk.to > hunk.from && base[hunk.to - 1] === '\n' && endsLine
      ? hunk.to
      : base.indexOf('\n', hunk.to) + 1 || Infinity;
    const last = blocks.at(-1);
    if (last && (from < last.to || from === last.from)) {
      last.to = Math.max(last.to, to);
      last.changes.push(hunk);
    } else {
      blocks.push({from, to, changes: [hunk]});
    }
  }
  let conflict = false;
  /** @type {string[]} */
  const seams = [];
  const joined = blocks.map(({from, to, changes}) => {
    const distinct = changes.filter((hunk, i) => JSON.stringify(hunk) !== JSON.stringify(changes[i - 1]));
    const first = changed(base, changes.filter((hunk) => !own.has(hunk)), from, to);
    const second = changed(base, changes.filter((hunk) => own.has(hunk)), from, to);
    const text = changed(base, distinct, from, to);
    const typed = new Set(meanings(`${first}\n${second}`));
    const pairs = distinct.slice(1).map((hunk, i) => [distinct[i], hunk]);
    const wholeLines = to === Infinity || !text || text.endsWith('\n');
    if (wholeLines && pairs.every(([a, b]) => a.to <= b.from) && meanings(text).every((word) => typed.has(word))) {
      /* Two insertions at one place have no order. */
      conflict ||= pairs.some(([a, b]) => a.from === b.to && newLine(a) === newLine(b) && a.text.trim() && b.text.trim());
      return {from, to, text};
    }
    conflict = true;
    const seam = [...filledLines(first).slice(-1), ...filledLines(second).slice(0, 1)];
    if (seam.length === 2) {
      seams.push(seam.map(digest).join('+'));
    }
    return {from, to, text: first + (first && second && !first.endsWith('\n') ? '\n' : '') + second};
  });
  const text = changed(base, joined);
  return {text, conflict: conflict || doublesLine([base, mine, theirs, text]), ...seams.length > 0 && {seams}};
}

/**
 * Creates a patch in the text format of diff-match-patch, which Zeppelin uses.
 * @param {string} base
 * @param {string} text
 * @param {number} [at] as for `hunks`
 */
export function makePatch(base, text, at) {
  const hunk = insertion(base, text, at) ?? trimmed(base, {from: 0, to: base.length, text});
  let from = Math.max(0, hunk.from - CONTEXT);
  let to = Math.min(base.length, hunk.to + CONTEXT);
  from -= Number(splitsCharacter(base, from));
  to += Number(splitsCharacter(base, to));
  const range = (/** @type {number} */ length) => `${length ? from + 1 : from},${length}`;
  const line = (/** @type {string} */ sign, /** @type {string} */ part) =>
    part && `${sign}${encodeURI(part).replaceAll('%20', ' ')}\n`;
  return `@@ -${range(to - from)} +${range(to - from + text.length - base.length)} @@\n`
    + line(' ', base.slice(from, hunk.from))
    + line('-', base.slice(hunk.from, hunk.to))
    + line('+', hunk.text)
    + line(' ', base.slice(hunk.to, to));
}

/**
 * Encodes a part of a patch. Half of a surrogate pair has no form in a URI, so it gets one that `decoded` reads.
 * @param {string} text
 * @param {(text: string) => string} encode
 */
export function encodeHalves(text, encode) {
  return text.split(/(\p{Cs})/u).map((part, i) => i % 2 ? `%u${part.charCodeAt(0).toString(16)}` : encode(part)).join('');
}

/** @param {string} encoded */
function decoded(encoded) {
  return encoded.split(/%u(\w{4})/).map((part, i) => i % 2 ? String.fromCharCode(parseInt(part, 16)) : decodeURIComponent(part)).join('');
}

/**
 * The position of the first change of a patch.
 * @param {string} patch
 */
export function startOfPatch(patch) {
  const [, from, context = ''] = /^@@ -(\d+).*\n(?: (.*))?/.exec(patch) ?? [];
  return Math.max(0, Number(from ?? 0) - 1) + decoded(context).length;
}

/**
 * @param {string} base
 * @param {string} patch
 * @returns {string | undefined} nothing if the patch was made for another text
 */
export function applyPatch(base, patch) {
  let text = base;
  let at = 0;
  let context = CONTEXT;
  for (const line of patch.split('\n').filter(Boolean)) {
    const header = /^@@ -[\d,]+ \+(\d+)(,\d+)? @@$/.exec(line);
    if (header) {
      at = Number(header[1]) - (header[2] === ',0' ? 0 : 1);
      continue;
    }
    const part = decoded(line.slice(1));
    const old = line[0] === '+' ? '' : part;
    const fresh = line[0] === '-' ? '' : part;
    if (!text.startsWith(old, at)) {
      return undefined;
    }
    text = text.slice(0, at) + fresh + text.slice(at + old.length);
    at += fresh.length;
    context = line[0] === ' ' ? part.length : 0;
  }
  /* A shorter context means the end of the text. */
  return context >= CONTEXT || at === text.length ? text : undefined;
}
