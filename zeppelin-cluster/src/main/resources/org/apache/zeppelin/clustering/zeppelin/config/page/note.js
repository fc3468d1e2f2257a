/* SPDX-License-Identifier: Apache-2.0 */
/* A copy of the note that the page shows, and the messages that turn it into another version.
 *
 * Zeppelin's page replaces all editors when it gets a whole note, so it gets only the differences. Only new
 * permissions and the trash need the note to be drawn anew. */

import {digest} from './text.js';

/**
 * @typedef {{op: string, data?: any, msgId?: string, principal?: string, ticket?: string, roles?: string}} Message
 * @typedef {{id: string, text?: string} & Record<string, any>} Paragraph
 * @typedef {{id: string, paragraphs: Paragraph[]} & Record<string, any>} Note
 */

/** What a page shows of a paragraph, beside its text. */
const SHOWN = ['title', 'status', 'results', 'errorMessage', 'config', 'settings', 'dateStarted', 'dateFinished'];

/** The same limit is in KnownTexts.java. */
const LONG_TEXT = 128;

/**
 * Compares two values of JSON, whatever the order of their keys.
 * @param {any} a
 * @param {any} b
 * @returns {boolean}
 */
export function equal(a, b) {
  return a instanceof Object && b instanceof Object
    ? Object.keys({...a, ...b}).every((key) => equal(a[key], b[key]))
    : (a ?? null) === (b ?? null);
}

/**
 * Whether a page shows the same for both, apart from their texts.
 * @param {Paragraph} a
 * @param {Paragraph} b
 */
export function looksSame(a, b) {
  return SHOWN.every((field) => equal(a[field], b[field]));
}

/** @param {Note} note */
export function isInTrash({path}) {
  return String(path).startsWith('/~Trash/');
}

/**
 * The long texts of a note by their digests. The server need not send them again.
 * @param {unknown} value
 * @param {Map<string, string>} found
 */
export function longTexts(value, found = new Map()) {
  if (typeof value === 'string' && value.length >= LONG_TEXT) {
    found.set(digest(value), value);
  } else if (value instanceof Object) {
    Object.values(value).forEach((part) => longTexts(part, found));
  }
  return found;
}

/**
 * Puts in the texts that the server has left out.
 * @param {any} value
 * @param {Map<string, string>} known
 */
export function fillIn(value, known) {
  for (const [key, part] of Object.entries(value)) {
    if (known.has(part?.clusterKnown)) {
      value[key] = known.get(part.clusterKnown);
    } else if (part instanceof Object) {
      fillIn(part, known);
    }
  }
}

/**
 * Changes the copy as the message changes the page.
 * @param {Note} note
 * @param {Message} message
 */
export function follow(note, {op, data}) {
  const {paragraphs} = note;
  const at = paragraphs.findIndex((each) => each.id === (data?.paragraph?.id ?? data?.id));
  if (op === 'PARAGRAPH' && at >= 0) {
    paragraphs[at] = data.paragraph;
  } else if (op === 'PARAGRAPH_ADDED') {
    paragraphs.splice(data.index, 0, data.paragraph);
  } else if (op === 'PARAGRAPH_REMOVED' && at >= 0) {
    paragraphs.splice(at, 1);
  } else if (op === 'PARAGRAPH_MOVED' && at >= 0) {
    paragraphs.splice(data.index, 0, ...paragraphs.splice(at, 1));
  } else if (op === 'NOTE_UPDATED') {
    Object.assign(note, data);
  } else if (op === 'NOTE_RUNNING_STATUS') {
    note.info = {isRunning: data.status};
  } else if (op === 'SAVE_NOTE_FORMS') {
    note.noteForms = data.formsData.forms;
    note.noteParams = data.formsData.params;
  }
}

/**
 * The messages after which a page that shows one version of a note shows the other.
 * @param {Note} old
 * @param {Note} note
 * @param {Set<string>} doubtful ids of paragraphs that the page may show differently from `old`
 */
export function differences(old, note, doubtful) {
  const before = new Map(old.paragraphs.map((each) => [each.id, each]));
  const kept = new Set(note.paragraphs.map((each) => each.id));
  /** @type {Message[]} */
  const messages = [...before.keys()].filter((id) => !kept.has(id))
    .map((id) => ({op: 'PARAGRAPH_REMOVED', data: {id}}));
  const order = [...before.keys()].filter((id) => kept.has(id));
  note.paragraphs.forEach((paragraph, index) => {
    const {id} = paragraph;
    const former = before.get(id);
    if (!former) {
      order.splice(index, 0, id);
      messages.push({op: 'PARAGRAPH_ADDED', data: {paragraph, index}});
      return;
    }
    if (order[index] !== id) {
      order.splice(index, 0, ...order.splice(order.indexOf(id), 1));
      messages.push({op: 'PARAGRAPH_MOVED', data: {id, index}});
    }
    if (doubtful.has(id) || !looksSame(former, paragraph)) {
      messages.push({op: 'PARAGRAPH', data: {paragraph}});
    }
  });
  if (old.name !== note.name || !equal(old.config, note.config)) {
    messages.push({op: 'NOTE_UPDATED', data: {name: note.name, config: note.config, info: note.info}});
  }
  if (!equal(old.noteForms, note.noteForms) || !equal(old.noteParams, note.noteParams)) {
    messages.push({op: 'SAVE_NOTE_FORMS', data: {formsData: {forms: note.noteForms, params: note.noteParams}}});
  }
  if (Boolean(old.info?.isRunning) !== Boolean(note.info?.isRunning)) {
    messages.push({op: 'NOTE_RUNNING_STATUS', data: {status: Boolean(note.info?.isRunning)}});
  }
  return messages;
}
