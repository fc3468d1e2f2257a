/* SPDX-License-Identifier: Apache-2.0 */
/* Keeps a paragraph that has two versions of a line from running before a person has looked at it.
 *
 * The paragraph's setting clusterConflict has the digests of the two lines where the versions meet. No server runs it
 * until one of them is deleted or rewritten. A page runs it after its user has closed the notice. */

import {digest, filledLines} from './text.js';

/**
 * @import {Page} from './edits.js'
 * @import {Paragraph} from './note.js'
 */

/** This setting of a paragraph has the signs of such a text. Conflicts.java reads it, too. */
export const CONFLICT = 'clusterConflict';

/**
 * The signs that fit a text. A sign is the digest of the whole text, or a seam of a merge: two lines that follow each
 * other. The user may have typed on at their ends.
 * @param {string} text
 * @param {unknown} signs separated by spaces
 */
export function signsIn(text, signs) {
  const lines = signs ? filledLines(text) : [];
  return [...new Set(String(signs ?? '').split(' '))].filter((sign) => sign.includes('+')
    ? lines.some((_, at) => sign.split('+').every((part, i) => digest(lines[at + i]?.slice(0, parseInt(part, 36)) ?? '') === part))
    : sign && sign === digest(text)).join(' ');
}

export class Conflicts {
  /**
   * @param {Page} page
   * @param {(paragraph: Paragraph) => string} name
   */
  constructor(page, name) {
    this.page = page;
    this.name = name;
    /** @type {Map<string, {length: number, signs: string}>} by id; length: of the text with both versions */
    this.open = new Map();
    /** @type {Set<string>} ids of the paragraphs whose notice the user has closed */
    this.accepted = new Set();
  }

  /**
   * @param {Paragraph} paragraph
   * @param {string} text with both versions
   */
  found(paragraph, text, signs = '') {
    const {id} = paragraph;
    this.open.set(id, {length: text.length, signs});
    this.accepted.delete(id);
    this.page.tell(`Somebody else has changed the same lines of ${this.name(paragraph)}. It can have both versions.`
      + ' Correct it, or close this notice to run it as it is.', undefined, () => this.accepted.add(id));
  }

  /**
   * Reports a conflict that another page has saved.
   * @param {Paragraph} paragraph
   * @param {Paragraph} [former]
   */
  read(paragraph, former) {
    const {config, text = ''} = paragraph;
    if (config?.[CONFLICT] !== former?.config?.[CONFLICT] && signsIn(text, config?.[CONFLICT])) {
      this.found(paragraph, text, config[CONFLICT]);
    }
  }

  /**
   * Forgets the conflicts whose text has become shorter, and has lost its signs.
   * @param {(id: string) => string} shown
   */
  review(shown) {
    for (const [id, {length, signs}] of this.open) {
      if (shown(id).length < length && !signsIn(shown(id), signs)) {
        this.open.delete(id);
      }
    }
  }

  /** @param {string} id */
  isUnseen(id) {
    return this.open.has(id) && !this.accepted.has(id);
  }
}
