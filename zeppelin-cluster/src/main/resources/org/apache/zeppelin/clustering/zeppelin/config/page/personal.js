/* SPDX-License-Identifier: Apache-2.0 */
/* In personalised mode, a page shows more than the user's copy of a paragraph has: Zeppelin applies patches only to
 * the shared paragraph, and some of its messages have the shared note. So only the changes of a copy are news. */

import {digestsOf, joinFields} from './fields.js';
import {digest, merge} from './text.js';

/**
 * @import {Conflicts} from './conflicts.js'
 * @import {Paragraph} from './note.js'
 */

const MAX_DIGESTS = 200;

export class PersonalCopies {
  /**
   * @param {Paragraph[]} copies
   * @param {Conflicts} conflicts
   */
  constructor(copies, conflicts) {
    /** As the owner has last reported them. */
    this.known = new Map(copies.map((copy) => [copy.id, {...copy}]));
    /** @type {Set<string>} ids of the copies that lack patches of this page */
    this.lacking = new Set();
    /** @type {Map<string, {first: Paragraph, texts: Set<string>}>} Zeppelin creates an unknown copy from any of these */
    this.origins = new Map();
    /** @type {Map<string, string[]>} by id, the newest first */
    this.digests = new Map();
    this.conflicts = conflicts;
    copies.forEach((copy) => this.see(copy));
  }

  /**
   * Returns the digests of this version and of earlier ones. The user's copy can have any of their values, because
   * Zeppelin reports the status of a run with a copy of that copy, which it does not keep up to date.
   * @param {Paragraph} paragraph
   */
  see(paragraph) {
    const present = [...digestsOf(paragraph), `text:${digest(paragraph.text ?? '')}`];
    const all = [...new Set([...present, ...this.digests.get(paragraph.id) ?? []])];
    this.digests.set(paragraph.id, all.slice(0, MAX_DIGESTS));
    return all;
  }

  /**
   * @param {Paragraph} paragraph before a patch
   * @param {boolean} own
   */
  patched(paragraph, own) {
    const {id, text = ''} = paragraph;
    if (own) {
      this.lacking.add(id);
    }
    if (!this.known.has(id)) {
      const origin = this.origins.get(id) ?? {first: {...paragraph}, texts: new Set()};
      this.see(origin.first);
      origin.texts.add(digest(text));
      this.origins.set(id, origin);
    }
  }

  /**
   * @param {string} id
   * @param {string} text which this page has saved in the copy
   */
  saved(id, text) {
    Object.assign(this.known.get(id) ?? this.origins.get(id)?.first ?? {}, {text});
  }

  /**
   * Adds the patches of this page to a copy that the owner has sent by itself.
   * @param {Paragraph} copy
   * @param {Paragraph} shown without the changes that wait
   * @param {string} [sent] the text that is on its way
   */
  received(copy, shown, sent) {
    if ([shown.text, sent].includes(copy.text) && copy.text !== this.known.get(copy.id)?.text) {
      this.lacking.delete(copy.id);
    }
    this.keep(copy, this.lacking.has(copy.id) ? shown : undefined, []);
  }

  /**
   * Puts into a copy what the page shows beyond its former version.
   * @param {Paragraph} copy
   * @param {Paragraph} [shown] without the changes that wait; absent to keep nothing
   */
  keep(copy, shown, fields = ['title', 'config', 'settings']) {
    const origin = this.origins.get(copy.id);
    const base = this.known.get(copy.id)
      ?? (origin?.texts.has(digest(copy.text ?? '')) ? {...origin.first, text: copy.text} : origin?.first);
    this.origins.delete(copy.id);
    this.known.set(copy.id, {...copy});
    this.see(copy);
    if (base && shown) {
      const {text, conflict} = merge(base.text ?? '', shown.text ?? '', copy.text ?? '');
      copy.text = text;
      for (const field of fields) {
        copy[field] = joinFields(base[field], shown[field], copy[field]);
      }
      if (conflict) {
        this.conflicts.found(copy, text);
      }
    }
  }
}
