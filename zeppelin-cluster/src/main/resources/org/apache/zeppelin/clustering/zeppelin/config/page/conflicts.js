/* SPDX-License-Identifier: Apache-2.0 */
/* Keeps a paragraph that has two versions of a line from running before a person has looked at it. */

import {digest} from './text.js';

/**
 * @import {Page} from './edits.js'
 * @import {Paragraph} from './note.js'
 */

/** This setting of a paragraph has the digest of such a text. Conflicts.java reads it, too. */
export const CONFLICT = 'clusterConflict';

export class Conflicts {
  /**
   * @param {Page} page
   * @param {(paragraph: Paragraph) => string} name
   */
  constructor(page, name) {
    this.page = page;
    this.name = name;
    /** @type {Map<string, number>} by id: the length with both versions. Typing on does not resolve a conflict. */
    this.lengths = new Map();
    /** @type {Set<string>} ids of the paragraphs whose notice the user has closed */
    this.accepted = new Set();
  }

  /**
   * @param {Paragraph} paragraph
   * @param {string} text with both versions
   */
  found(paragraph, text) {
    const {id} = paragraph;
    this.lengths.set(id, text.length);
    this.accepted.delete(id);
    this.page.tell(`Somebody else has changed the same lines of ${this.name(paragraph)}. It has both versions.`
      + ' Delete one, or close this notice to run it as it is.', undefined, () => this.accepted.add(id));
  }

  /**
   * Reports a conflict that another page has saved.
   * @param {Paragraph} paragraph
   * @param {Paragraph} [former]
   */
  read(paragraph, former) {
    const {config, text = ''} = paragraph;
    if (config?.[CONFLICT] && config[CONFLICT] !== former?.config?.[CONFLICT] && config[CONFLICT] === digest(text)) {
      this.found(paragraph, text);
    }
  }

  /**
   * Forgets the conflicts from which something was deleted.
   * @param {(id: string) => string} shown
   */
  review(shown) {
    for (const [id, length] of this.lengths) {
      if (shown(id).length < length) {
        this.lengths.delete(id);
      }
    }
  }

  /** @param {string} id */
  isUnseen(id) {
    return this.lengths.has(id) && !this.accepted.has(id);
  }
}
