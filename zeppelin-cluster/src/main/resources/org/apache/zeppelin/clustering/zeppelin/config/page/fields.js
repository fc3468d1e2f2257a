/* SPDX-License-Identifier: Apache-2.0 */
/* Titles, settings and form values. Zeppelin's messages carry all of them, whichever the user has changed. */

import {equal} from './note.js';
import {digest} from './text.js';

/**
 * @import {Message, Note, Paragraph} from './note.js'
 * @typedef {{title?: string, config: Record<string, any>, params: Record<string, any>}} Fields
 */

/** In place of the id of a paragraph: name, settings and form values of the note. */
export const WHOLE_NOTE = '';

export const WITH_TEXT = new Set(['COMMIT_PARAGRAPH', 'RUN_PARAGRAPH', 'PARAGRAPH_EXECUTED_BY_SPELL']);

/* Both interfaces fill these in, so they are no change of the user. */
const NOTE_DEFAULTS = {looknfeel: 'default', personalizedMode: 'false'};
const PARAGRAPH_DEFAULTS = {colWidth: 12, fontSize: 9, enabled: true};

/** Settings that no user chooses. */
const DERIVED = /^config\.(editorSetting|editorMode|cluster)/;

/** @param {{forms?: Record<string, any>, params?: object}} settings */
function formValues({forms = {}, params} = {}) {
  return {...Object.fromEntries(Object.entries(forms).map(([name, form]) => [name, form.defaultValue])), ...params};
}

/**
 * Whether a text box with this text stands for the value. The classic interface trims it.
 * @param {string} text
 * @param {unknown} value
 */
export function isValueOf(text, value) {
  return value === text || value === text.trim();
}

/**
 * @param {{forms: Record<string, any>, params?: object}} settings
 * @param {string} name
 * @param {unknown} value
 * @param {object} more further properties of the form
 */
export function withForm(settings, name, value, more) {
  const {forms, params} = settings;
  return {...settings, forms: {...forms, [name]: {...forms[name], ...more}}, params: {...params, [name]: value}};
}

/**
 * @param {Note} note
 * @param {string} id
 * @returns {Fields}
 */
export function fieldsOf(note, id) {
  if (id === WHOLE_NOTE) {
    const params = formValues({forms: note.noteForms, params: note.noteParams});
    return {title: note.name, config: {...NOTE_DEFAULTS, ...note.config}, params};
  }
  const found = note.paragraphs.find((each) => each.id === id);
  return {title: found?.title, config: {...PARAGRAPH_DEFAULTS, ...found?.config}, params: formValues(found?.settings)};
}

/**
 * Digests of the title, and of each form and setting with a simple value or a list of them; see Seen.java. That leaves
 * out the settings of charts, which each page also writes by itself when it draws a result.
 * @param {Paragraph} paragraph
 */
export function digestsOf({title, config, settings}) {
  const values = Object.entries({config: {...PARAGRAPH_DEFAULTS, ...config}, params: formValues(settings)})
    .flatMap(([kind, all]) => Object.entries(all).map(([name, value]) => [`${kind}.${name}`, value]))
    .filter(([name, value]) => !DERIVED.test(name) && [value].flat().every((each) => /string|number|boolean/.test(typeof each)));
  return [[title ?? ''], ...values].map((each) => each.map(String).map(digest).join('='));
}

/**
 * The paragraphs whose content a message carries.
 * @param {Message} message
 * @returns {({id: string, paragraph?: string} & Fields)[]}
 */
export function contents({op, data}) {
  return op === 'RUN_ALL_PARAGRAPHS' ? JSON.parse(data.paragraphs) : WITH_TEXT.has(op) ? [data] : [];
}

/**
 * The fields that a message sets or runs with, by id.
 * @param {Message} message
 * @param {(id: string) => Fields} shown
 * @returns {Map<string, Fields>}
 */
export function carried(message, shown) {
  const {op, data} = message;
  const all = new Map();
  for (const {id, title, config, params} of contents(message)) {
    all.set(id, {title, config: {...shown(id).config, ...config}, params: {...shown(id).params, ...params}});
  }
  const note = shown(WHOLE_NOTE);
  if (op === 'NOTE_UPDATE') {
    all.set(WHOLE_NOTE, {...note, title: data.name, config: {...NOTE_DEFAULTS, ...data.config}});
  } else if (op === 'NOTE_RENAME') {
    all.set(WHOLE_NOTE, {...note, title: data.name.split('/').at(-1)});
  } else if (op === 'SAVE_NOTE_FORMS' || op.startsWith('RUN_')) {
    all.set(WHOLE_NOTE, {...note, params: data.noteParams ?? note.params});
  }
  return all;
}

/**
 * The data of a message with other fields.
 * @param {Message} message
 * @param {Map<string, Partial<Fields> & {paragraph?: string}>} others
 */
export function carrying(message, others) {
  const {op, data} = message;
  const note = others.get(WHOLE_NOTE);
  const paragraphs = contents(message).map((each) => ({...each, ...others.get(each.id)}));
  return {
    ...data,
    ...op === 'RUN_ALL_PARAGRAPHS' ? {paragraphs: JSON.stringify(paragraphs)} : paragraphs[0],
    ...note && op === 'NOTE_UPDATE' && {name: note.title, config: note.config},
    ...note && op === 'SAVE_NOTE_FORMS' && {noteParams: note.params},
  };
}

/**
 * Applies the changes from `base` to `mine` to `theirs`. A value that both have changed stays as in `theirs`.
 * @param {any} base
 * @param {any} mine
 * @param {any} theirs
 * @param {(path: string[], value: unknown) => void} [lost] gets each value of `mine` that is left out
 * @param {string[]} path
 * @returns {any}
 */
export function joinFields(base, mine, theirs, lost, path = []) {
  if (equal(base, theirs) || equal(mine, theirs)) {
    return mine;
  }
  if ([mine, theirs].every((each) => each instanceof Object && !Array.isArray(each))) {
    return Object.fromEntries(Object.keys({...theirs, ...mine})
      .map((key) => [key, joinFields(base?.[key], mine[key], theirs[key], lost, [...path, key])]));
  }
  if (!equal(base, mine) && !DERIVED.test(path.join('.'))) {
    lost?.(path, mine);
  }
  return theirs;
}
