/* SPDX-License-Identifier: Apache-2.0 */
/* What a request relies on, and whether that still holds when its turn comes. Has no clock, socket or DOM.
 *
 * A run relies on its code, its form values, the enabled paragraphs and the runs before it. An insertion, copy or
 * move relies on the ids of its neighbours, a removal on the paragraph's content, and a cancel on the last result.
 *
 * The page shows no effect of a request that waits. So a second start of the same code is dropped, and a cancel
 * withdraws a waiting run. z.angular reads the present value, so after an outage the page refuses a variable that
 * would overtake a run. */

import {WHOLE_NOTE, carried, contents, fieldsOf, joinFields} from './fields.js';
import {equal} from './note.js';
import {sameLines} from './text.js';

/**
 * @import {Edits, Request} from './edits.js'
 * @import {Fields} from './fields.js'
 * @import {Message, Note} from './note.js'
 *
 * @typedef {object} Premise what the page showed when the user made a request
 * @property {Map<string, {base: Fields, mine: Fields}>} fields before and after the request
 * @property {Map<string, string>} texts of the paragraphs that it removes or runs together
 * @property {string[]} order ids of the paragraphs
 * @property {string} results when the paragraphs that it concerns have last ended
 * @property {boolean} blind the page did not show the effect of an earlier request of this kind yet
 * @property {boolean} repeats it equals the last unanswered run
 * @property {Request[]} cancels the unsaved runs that it cancels
 */

/** A run can rely on these. The owner may lose them until it has saved that run. */
export const BINDS = /^ANGULAR_OBJECT_/;

/** These languages read a variable only as a form, whose value the job keeps. Others can also call z.angular. */
const FORMS_ONLY = /^(sql|sh|markdown)$/;

const PLACES = /^(INSERT|COPY|MOVE)_PARAGRAPH/;
const OF_PARAGRAPH = /^(PATCH|COMMIT|RUN|CANCEL|MOVE)_PARAGRAPH|^PARAGRAPH_(REMOVE|CLEAR_OUTPUT)/;

/** The page cannot check what these would destroy or overwrite. */
const UNCHECKED = /FOLDER|^DEL_NOTE|^EMPTY_TRASH|^RESTORE_ALL|^SET_NOTE_REVISION|_MODE$|^SAVE_INTERPRETER_BINDINGS/;

/** These can be checked only for the open note. */
const NEED_PREMISE = /^NOTE_RENAME|^NOTE_UPDATE|_ALL_OUTPUT/;

/**
 * @param {Note} note
 * @param {Message} message
 */
function concerned({paragraphs}, {op, data}) {
  return paragraphs.filter(({id}) => op.includes('_ALL_') || id === data.id);
}

/**
 * @param {Note} note
 * @param {Message} message
 */
function resultsOf(note, message) {
  return concerned(note, message).flatMap(({dateFinished}) => dateFinished ?? []).sort().join();
}

/** @param {Message} message */
function codeOf(message) {
  return contents(message).map(({id, paragraph, params}) => [id, paragraph, params]);
}

/**
 * @param {Message} message not in the queue yet
 * @param {Edits} edits
 * @returns {Premise}
 */
export function premiseOf(message, edits) {
  const {op, data} = message;
  const fields = carried(message, (id) => edits.fields(id));
  if (op === 'PARAGRAPH_REMOVE') {
    fields.set(data.id, edits.fields(data.id));
  }
  const relied = ['PARAGRAPH_REMOVE', 'RUN_ALL_PARAGRAPHS'].includes(op) ? [...fields.keys()].filter(Boolean) : [];
  const unanswered = edits.requests.filter(({state, refusal}) => state !== 'done' && refusal === undefined)
    .map((each) => each.message);
  const lastForm = unanswered.map((each) => /^ANGULAR_|_NOTE_FORMS/.test(each.op)).lastIndexOf(true);
  const same = unanswered.slice(lastForm + 1).filter((each) => each.op.startsWith('RUN_'))
    .map((each) => each.op === op && equal(codeOf(each), codeOf(message)));
  return {
    fields: new Map([...fields].map(([id, mine]) => [id, {base: edits.fields(id), mine}])),
    texts: new Map(relied.map((id) => [id, edits.wanted(id)])),
    order: edits.note.paragraphs.map(({id}) => id),
    results: resultsOf(edits.note, message),
    blind: PLACES.test(op)
      ? unanswered.some((each) => PLACES.test(each.op) || each.op === 'PARAGRAPH_REMOVE')
      : same.includes(true),
    repeats: same.at(-1) === true,
    cancels: edits.requests.filter((each) => op.startsWith('CANCEL_') && each.message.op.startsWith('RUN_')
      && (op.includes('_ALL_') || each.premise?.fields.has(data.id))),
  };
}

/**
 * Whether a run that has not begun could read the variable that a message sets.
 * @param {Message} message not in the queue yet
 * @param {Edits} edits
 */
export function overtakes({data}, {note, requests}) {
  const keeps = (/** @type {any} */ paragraph) => FORMS_ONLY.test(paragraph.config?.editorSetting?.language);
  const started = requests.filter(({message, state, refusal, binds}) =>
    message.op.startsWith('RUN_') && state !== 'done' && refusal === undefined
    && !(keeps(message.data) && binds?.some((bind) => bind.message.data.name === data.name)));
  return [
    ...started.flatMap(({message}) => concerned(note, message)),
    ...note.paragraphs.filter((each) => each.status === 'PENDING' && !keeps(each)),
  ].some(({id}) => id === (data.paragraphId || id));
}

/**
 * Why a request cannot wait for the end of an outage.
 * @param {Request} request
 * @returns {string | undefined} empty if the user need not know
 */
export function cannotWait({message: {op}, premise, since}) {
  if (UNCHECKED.test(op) || (NEED_PREMISE.test(op) && !premise)) {
    return 'The connection was interrupted. Try again when it is back';
  }
  if (premise?.blind && PLACES.test(op) && since !== undefined) {
    return 'The connection was interrupted, and the page did not show your previous change of the paragraphs yet';
  }
  if (premise?.blind && op.startsWith('RUN_')) {
    return premise.repeats ? '' : 'Your earlier start of the same code still counts. Wait for its result';
  }
  return undefined;
}

/**
 * A run can rely on the runs and variables before it, and a removal on a copy.
 * @param {Request} refused
 * @param {Request[]} requests
 */
export function refuseBehind(refused, requests) {
  const {op} = refused.message;
  for (const later of requests.slice(requests.indexOf(refused) + 1)) {
    if (op.startsWith('RUN_') && later.message.op.startsWith('RUN_')) {
      later.refusal ??= 'A run that you had started before it was refused';
    } else if (BINDS.test(op) && later.message.op.startsWith('RUN_')) {
      later.refusal ??= 'A variable that you had set before it was refused';
    } else if (op === 'COPY_PARAGRAPH' && later.message.op === 'PARAGRAPH_REMOVE') {
      later.refusal ??= 'The copy that you had made before it was refused';
    }
  }
}

/**
 * The present index of the place that a message means: behind the same paragraph.
 * @param {Request} request
 * @param {Note} note
 */
export function placeOf({message: {data}, premise, since}, note) {
  const present = note.paragraphs.map(({id}) => id).filter((id) => id !== data.id);
  if (!premise || (premise.blind && since !== undefined)) {
    return Math.min(data.index, present.length);
  }
  const above = premise.order.filter((id) => id !== data.id).slice(0, data.index).filter((id) => present.includes(id));
  return present.indexOf(above.at(-1) ?? '') + 1;
}

/**
 * Whether the paragraphs around a place, and the one that moves there, still follow each other.
 * @param {string[]} order
 * @param {{id?: string, index: number}} data
 * @param {Note} note
 */
function samePlace(order, {id, index}, note) {
  const from = id ? order.indexOf(id) : index - 1;
  const around = order.slice(Math.max(0, Math.min(from, index)), Math.max(from, index) + 1);
  const present = note.paragraphs.map((each) => each.id).filter((each) => order.includes(each));
  return around.length === 0 || `,${present},`.includes(`,${around},`);
}

/**
 * Why a request must not be applied to the present note.
 * @param {Request} request
 * @param {Note} note
 * @returns {string | undefined} empty if the user need not know
 */
export function objection({message, kind, premise, edit, late, outage, since, early}, note) {
  const {op, data} = message;
  if (outage && early) {
    return `The connection was interrupted, and a run that you had started before would get the new value of "${data.name}"`;
  }
  /* The paragraph has gone while the request was under way. What the user had typed is in a new one. */
  if (kind === 'change' && OF_PARAGRAPH.test(op) && !premise && !edit && !note.paragraphs.some(({id}) => id === data.id)) {
    return /^(RUN|MOVE)_/.test(op) ? 'The note does not have the paragraph any more' : '';
  }
  if (!premise || since === undefined) {
    return undefined;
  }
  const otherText = [...premise.texts].some(([id, text]) =>
    !note.paragraphs.some((each) => each.id === id && sameLines(each.text, text)));
  const joined = (/** @type {string} */ id) => {
    const {base, mine} = premise.fields.get(id) ?? {};
    return joinFields(base, mine, fieldsOf(note, id));
  };
  const otherTitle = (/** @type {string} */ id) => !equal(joined(id).title, premise.fields.get(id)?.mine.title);
  const otherValues = late && [...premise.fields].some(([id, {mine}]) =>
    Object.entries(mine.params).some(([name, value]) => !equal(joined(id).params[name] ?? value, value)));
  if (op.startsWith('RUN_') && (otherText || otherValues || (edit && !sameLines(edit.after, data.paragraph)))) {
    return `Somebody else has changed ${otherValues ? 'a form value' : 'the code'} meanwhile`;
  }
  if (op.startsWith('RUN_') && [...premise.fields].some(([id, {mine}]) => joined(id).config.enabled !== mine.config.enabled)) {
    return 'Somebody else has enabled or disabled a paragraph meanwhile';
  }
  if (op === 'PARAGRAPH_REMOVE' && (otherText || otherValues || otherTitle(data.id))) {
    return 'Somebody else has changed the paragraph meanwhile';
  }
  if (op === 'PARAGRAPH_REMOVE' && late && note.paragraphs.length === 1) {
    return 'The note has no other paragraph';
  }
  if (op === 'NOTE_RENAME' && otherTitle(WHOLE_NOTE)) {
    return 'Somebody else has renamed the note meanwhile';
  }
  if (PLACES.test(op) && late && !premise.blind && !samePlace(premise.order, data, note)) {
    return 'Somebody else has moved or removed a paragraph at that place meanwhile';
  }
  if (premise.cancels.length > 0 && premise.cancels.every(({withdrawn}) => withdrawn)
      && !concerned(note, message).some(({status}) => ['PENDING', 'RUNNING'].includes(status))) {
    return '';
  }
  const otherResult = late && /^CANCEL_PARAGRAPH|_OUTPUT$/.test(op) && premise.results !== resultsOf(note, message);
  return otherResult ? 'A run has ended meanwhile' : undefined;
}
