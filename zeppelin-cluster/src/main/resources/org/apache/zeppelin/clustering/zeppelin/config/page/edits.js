/* SPDX-License-Identifier: Apache-2.0 */
/* Joins the unsaved changes of the user with what the owner of the note reports. Has no clock, socket or DOM. */

import {CONFLICT, Conflicts, signsIn} from './conflicts.js';
import {WHOLE_NOTE, WITH_TEXT, carried, carrying, contents, digestsOf, fieldsOf, isValueOf, joinFields, withForm} from './fields.js';
import {differences, equal, follow, isInTrash, looksSame} from './note.js';
import {PersonalCopies} from './personal.js';
import {placeOf, premiseOf, refuseBehind} from './premises.js';
import {applyPatch, digest, forEditors, makePatch, merge, sameLines, startOfPatch} from './text.js';

/**
 * @import {Fields} from './fields.js'
 * @import {Message, Note, Paragraph} from './note.js'
 * @import {Premise} from './premises.js'
 *
 * @typedef {object} Editor
 * @property {boolean} used false while it may still be loading the text that the page was sent
 * @property {boolean} focused
 * @property {number} [typedFrom] where the user's last input has begun
 * @property {() => string} read
 * @property {(text: string, at?: number) => void} write keeps cursor and selection; clears the undo history, as Zeppelin
 *   does; at: where the author of the text has probably typed
 *
 * @typedef {object} Page
 * @property {(message: Message) => void} show passes a message to Zeppelin's code
 * @property {(paragraphId: string) => Editor | undefined} editor
 * @property {(paragraphId: string) => void} markAsSent Zeppelin must not take its present text for a change of the user
 * @property {(paragraphId?: string) => number} typedAt when the user last typed; with an id, in its title or forms
 * @property {() => boolean} inUse whether a redraw would take a key or a click from the user
 * @property {(noteId: string) => boolean} shows
 * @property {() => void} keepFocus the next messages must not move the cursor to another paragraph
 * @property {(sentence: string, unsaved?: {id: string, text: string}, closed?: () => void) => void} tell
 * @property {(subject: string, sentence: string) => void} state see Banner
 *
 * @typedef {object} Request a message of the page, until nothing can lose it
 * @property {Message} message
 * @property {'view' | 'read' | 'change' | 'command'} kind
 * @property {'new' | 'sent' | 'done'} state done: executed, but not saved yet
 * @property {number} number of its last transmission
 * @property {number} attempts
 * @property {number} [since] when the user made it, in milliseconds; absent if this script did
 * @property {boolean} [late] it has waited while the page may have missed changes
 * @property {boolean} [outage] it has waited while no server could take it
 * @property {{id: string, before: string, after: string, at?: number, base?: string, sent?: string, conflict?: string}} [edit]
 *   its change of a text; at: where it has probably begun; base and sent are before and after at its last transmission; conflict: its signs
 * @property {Premise} [premise]
 * @property {Request[]} [binds] the variables that a button has set for its run
 * @property {boolean} [early] it sets a variable that an earlier run may not have read yet
 * @property {string} [refusal] why it must not be sent, or sent again; empty if the user need not know
 * @property {boolean} [withdrawn]
 * @property {Message} [answer] the page gets it with the receipt
 */

const MOVE_FOCUS = new Set(['PARAGRAPH_ADDED', 'PARAGRAPH_REMOVED', 'PARAGRAPH_MOVED', 'NOTE_UPDATED']);

/**
 * Whether one of MOVE_FOCUS is the effect of a request.
 * @param {Message} message
 * @param {Message} asked
 * @param {Note} note after the message
 */
function isEffectOf({op, data}, asked, {paragraphs}) {
  switch (`${asked.op} ${op}`) {
    case 'INSERT_PARAGRAPH PARAGRAPH_ADDED':
    case 'COPY_PARAGRAPH PARAGRAPH_ADDED':
      return data.index === asked.data.index;
    case 'RUN_PARAGRAPH PARAGRAPH_ADDED':
      return data.index === paragraphs.length - 1 && paragraphs.at(-2)?.id === asked.data.id;
    case 'PARAGRAPH_REMOVE PARAGRAPH_REMOVED':
    case 'MOVE_PARAGRAPH PARAGRAPH_MOVED':
      return data.id === asked.data.id;
    default:
      return false;
  }
}

/**
 * @param {Paragraph} paragraph
 * @param {Fields} fields
 */
function withFields(paragraph, {title, config, params}) {
  return {...paragraph, title, config, settings: {...paragraph.settings, params}};
}

/** One open note. Its editors show the texts of the owner with the changes of the user on top. */
export class Edits {
  /**
   * @param {Note} note as the owner has it
   * @param {Page} page
   * @param {Request[]} requests all requests of the page, in their order; shared with the caller
   */
  constructor(note, page, requests) {
    this.note = note;
    this.page = page;
    this.requests = requests;
    /** The page shows another note or an old revision, whose paragraphs can have the same ids. */
    this.hidden = true;
    this.redrawDue = false;
    /** @type {Map<string, string>} by id: the texts of the paragraphs that the user has removed */
    this.discarded = new Map();
    /** @type {Map<string, string>} by paragraph id: the text that Zeppelin's code takes for saved despite a draft */
    this.beforeDraft = new Map();
    /** @type {Map<string, string>} by paragraph id: the last text that was handed back to the user unsaved */
    this.givenUp = new Map();
    /** @type {Map<string, string[]>} by id: digests of the fields that "Run all" has sent, and the owner has not reported */
    this.unreached = new Map();
    /** @type {Map<string, Map<string, string>>} by id and name: what the user has typed in forms, and no request has carried */
    this.formDrafts = new Map();
    this.conflicts = new Conflicts(page, (paragraph) => this.name(paragraph));
    this.copies = new PersonalCopies(this.personal() ? note.paragraphs : [], this.conflicts);
    note.paragraphs.forEach((paragraph) => this.conflicts.read(paragraph));
  }

  personal(note = this.note) {
    return note.config?.personalizedMode === 'true';
  }

  /** @param {string} id */
  paragraph(id) {
    return this.note.paragraphs.find((each) => each.id === id);
  }

  /**
   * The changes of a text that the owner has not executed.
   * @param {string} id
   */
  waiting(id) {
    return this.requests.flatMap(({edit, state}) => edit?.id === id && state !== 'done' ? [edit] : []);
  }

  /**
   * The text after all requests.
   * @param {string} id
   */
  wanted(id) {
    return this.waiting(id).at(-1)?.after ?? this.paragraph(id)?.text ?? '';
  }

  /** @param {string} id */
  usedEditor(id) {
    const editor = this.hidden ? undefined : this.page.editor(id);
    return editor?.used ? editor : undefined;
  }

  /** @param {string} id */
  shown(id) {
    return this.usedEditor(id)?.read() ?? this.wanted(id);
  }

  hasDrafts() {
    return this.note.paragraphs.some(({id}) => !sameLines(this.shown(id), this.wanted(id)));
  }

  /**
   * The fields after all requests.
   * @param {string} id
   * @returns {Fields}
   */
  fields(id) {
    return this.requests.flatMap(({premise, state}) => (state !== 'done' && premise?.fields.get(id)) || [])
      .reduce((theirs, {base, mine}) => joinFields(base, mine, theirs), fieldsOf(this.note, id));
  }

  /**
   * Queues a change of this note.
   * @param {Message} message
   * @param {number} [since]
   * @param {string} [text] the text of the paragraph afterwards
   */
  add(message, since, text) {
    /** @type {Request} */
    const request = {message, kind: 'change', state: 'new', number: 0, attempts: 0, since};
    const view = this.requests.findIndex((each) => each.kind === 'view');
    const at = view < 0 ? this.requests.length : view;
    if (text !== undefined) {
      const {id} = message.data;
      request.edit = {id, before: this.wanted(id), after: text, at: this.usedEditor(id)?.typedFrom};
      if (message.op === 'PATCH_PARAGRAPH') {
        const last = this.requests[at - 1];
        if (sameLines(request.edit.before, text)) {
          return;
        }
        if (last?.edit && last.edit.id === id && last.state === 'new' && last.message.op === message.op) {
          last.edit.after = text;
          return;
        }
      }
    }
    if (message.op !== 'PATCH_PARAGRAPH') {
      request.premise = premiseOf(message, this);
      request.premise.cancels.forEach((run) => Object.assign(run, {refusal: ''}));
    }
    this.conflicts.review((id) => this.shown(id));
    if (message.op.startsWith('RUN_') && contents(message).some(({id}) => this.conflicts.isUnseen(id))) {
      request.refusal = 'The code has two versions of some lines';
    }
    this.requests.splice(at, 0, request);
  }

  /**
   * @param {Message} message
   * @param {number} now
   */
  fromPage(message, now) {
    const unchanged = contents(message).filter(({id, paragraph}) => sameLines(paragraph, this.wanted(id)));
    message.data = carrying(message, new Map(unchanged.map(({id}) => [id, {paragraph: this.wanted(id)}])));
    const {op, data} = message;
    let text;
    if (op === 'PATCH_PARAGRAPH' && this.paragraph(data.id)) {
      /* The patch of the page starts from a text that may be older than the last merge. */
      text = this.page.editor(data.id)?.read() ?? applyPatch(forEditors(this.wanted(data.id)), data.patch);
      if (text === undefined) {
        throw new Error('The patch of the page does not fit the text of the paragraph');
      }
    } else if (WITH_TEXT.has(op) && this.paragraph(data.id)) {
      text = data.paragraph ?? '';
    } else if (op === 'RUN_ALL_PARAGRAPHS') {
      this.addDrafts();
    } else if (op === 'PARAGRAPH_REMOVE') {
      this.discarded.set(data.id, this.shown(data.id));
    }
    if (text !== undefined) {
      this.beforeDraft.delete(data.id);
    }
    this.add(message, now, text);
    for (const [id, {params}] of carried(message, (each) => this.fields(each))) {
      this.formDrafts.get(id)?.forEach((typed, name, drafts) => isValueOf(typed, params[name]) && drafts.delete(name));
    }
    if (op === 'PARAGRAPH_CLEAR_ALL_OUTPUT' && this.personal()) {
      /* Zeppelin clears only the shared paragraphs, which this page does not show. */
      this.note.paragraphs.filter(({results}) => results).forEach(({id}) => this.add({op: 'PARAGRAPH_CLEAR_OUTPUT', data: {id}}, now));
    }
  }

  /**
   * The user has changed the text box of a form.
   * @param {{id: string, index: number, text: string}} box index: among the forms of its paragraph, or of WHOLE_NOTE
   */
  typedInForm({id, index, text}) {
    const name = Object.keys((id === WHOLE_NOTE ? this.note.noteForms : this.paragraph(id)?.settings?.forms) ?? {})[index];
    const drafts = this.formDrafts.get(id) ?? new Map();
    if (text === this.fields(id).params[name]) {
      drafts.delete(name);
    } else if (!this.hidden) {
      this.formDrafts.set(id, drafts.set(name, text));
    }
  }

  /**
   * @param {string} id
   * @param {any} settings forms and their values
   */
  withFormDrafts(id, settings) {
    let own = settings;
    for (const [name, text] of this.formDrafts.get(id) ?? []) {
      if (own?.forms?.[name]) {
        /* Both interfaces fill an empty box with its default. */
        own = withForm(own, name, text, text ? {} : {defaultValue: ''});
      }
    }
    return own;
  }

  /** Queues typed text that the page has not sent yet. */
  addDrafts(paragraphs = this.note.paragraphs) {
    for (const {id} of paragraphs) {
      const editor = this.usedEditor(id);
      if (editor && !sameLines(editor.read(), this.wanted(id))) {
        this.beforeDraft.set(id, this.beforeDraft.get(id) ?? this.wanted(id));
        this.add({op: 'PATCH_PARAGRAPH', data: {id}}, undefined, editor.read());
      }
    }
  }

  /** The paragraphs with drafts, except those that were given up. A text that is too large would break each new connection. */
  unsent() {
    return this.note.paragraphs.filter(({id}) => !sameLines(this.shown(id), this.wanted(id)) && this.givenUp.get(id) !== this.shown(id));
  }

  addUnsent() {
    this.addDrafts(this.unsent());
  }

  /** The new interface makes no patch for an editor that the user has emptied. */
  addEmptied() {
    this.addDrafts(this.note.paragraphs.filter(({id}) => this.usedEditor(id)?.read() === ''));
  }

  /** Zeppelin reads the permissions, and whether the note is in the trash, only when it gets a whole note. */
  redrawLater() {
    this.redrawDue = true;
  }

  tick() {
    /* This copy lacks what a running paragraph has printed. */
    const busy = this.requests.length > 0 || this.note.paragraphs.some(({status}) => status === 'PENDING' || status === 'RUNNING');
    if (this.redrawDue && !this.hidden && !busy && this.page.shows(this.note.id) && !this.page.inUse()) {
      this.addDrafts();
      this.showWhole();
    }
    this.conflicts.review((id) => this.shown(id));
    /* Zeppelin sends nothing if the user takes a draft back, although this script has saved that draft. */
    for (const [id, text] of this.beforeDraft) {
      if (this.paragraph(id) && this.usedEditor(id)?.read() === forEditors(text)) {
        this.beforeDraft.delete(id);
        this.add({op: 'PATCH_PARAGRAPH', data: {id}}, undefined, text);
      }
    }
  }

  /**
   * The data of a request without the values that would take back the changes of others.
   * @param {Request} request
   */
  onlyOwnChanges({message, premise}) {
    const others = new Map();
    for (const [id, {base, mine}] of premise?.fields ?? []) {
      const paragraph = this.paragraph(id);
      let joined = joinFields(base, mine, fieldsOf(this.note, id), ([kind, name], value) => {
        const what = kind === 'title' ? kind : `${kind === 'params' ? 'form value' : 'setting'} "${name}"`;
        const secret = (paragraph?.settings?.forms ?? this.note.noteForms)?.[name]?.type === 'Password';
        this.page.tell(`Somebody else has changed the ${what} of ${paragraph ? this.name(paragraph) : 'the note'} meanwhile.`
          + ' Your change was not saved.', typeof value === 'string' && !secret ? {id: id + what, text: value} : undefined);
      });
      if (message.op.startsWith('RUN_')) {
        const config = {...joined.config, ...joined.config[CONFLICT] && {[CONFLICT]: ''}};
        joined = {...joined, config, params: {...joined.params, ...mine.params}};
      }
      if (!equal(joined, mine)) {
        others.set(id, joined);
      }
    }
    return carrying(message, others);
  }

  /**
   * Adapts the first change to the present note.
   * @param {Request} request
   * @param {boolean} patches whether this Zeppelin executes patches
   * @returns {{message: Message, digests: string[]}} digests: of the text before and afterwards
   */
  prepare(request, patches) {
    const {message, edit, late, since} = request;
    const data = this.onlyOwnChanges(request);
    let {op} = message;
    if (typeof data.index === 'number') {
      data.index = placeOf(request, this.note);
    }
    const paragraph = this.paragraph(data.id);
    const before = paragraph?.text ?? '';
    if (edit && paragraph) {
      edit.after = op === 'RUN_PARAGRAPH' ? data.paragraph : edit.after;
      Object.assign(edit, {before, base: before, sent: edit.after});
      /* A draft stands for the commit that the page would have sent, and only that reaches a personal copy. */
      const commits = edit.conflict || (since === undefined && (!patches || this.personal()));
      if (op !== 'PATCH_PARAGRAPH') {
        data.paragraph = edit.after;
      } else if (commits || /\p{Cs}/u.test(before + edit.after)) {
        op = 'COMMIT_PARAGRAPH';
        Object.assign(data, this.content(paragraph, edit.after));
      } else {
        Object.assign(data, {noteId: this.note.id, patch: makePatch(before, edit.after, edit.at)});
      }
      if (edit.conflict && op !== 'RUN_PARAGRAPH') {
        const signs = `${digest(edit.after)} ${edit.conflict} ${paragraph.config?.[CONFLICT]}`;
        data.config = {...data.config, [CONFLICT]: signsIn(edit.after, signs)};
      }
      if (op === 'PATCH_PARAGRAPH' && this.personal()) {
        this.copies.patched(paragraph, true);
      }
    }
    /* The owner compares with the shared text, from which a personal copy may differ. */
    const compared = paragraph && (edit || op === 'PARAGRAPH_REMOVE') && (!this.personal() || (late && !WITH_TEXT.has(op)));
    return {message: {...message, op, data}, digests: compared ? [before, edit?.after ?? before].map(digest) : []};
  }

  /**
   * Lets the owner return a change that has crossed another one; see Seen.java.
   * @param {Request} request
   */
  seen({message: {data}, premise, late, since, edit}) {
    if (late || since === undefined || edit?.conflict) {
      return 'late';
    }
    const paragraph = this.paragraph(data.id);
    return paragraph && premise?.fields.has(data.id)
      ? [...this.personal() ? this.copies.see(paragraph) : digestsOf(paragraph), ...this.unreached.get(data.id) ?? []].join(' ')
      : undefined;
  }

  /**
   * @param {Paragraph} paragraph
   * @param {string} text
   */
  content({title, config, settings}, text) {
    return {noteId: this.note.id, title, paragraph: text, config: config ?? {}, params: settings?.params ?? {}};
  }

  /**
   * The owner has executed a change, or has refused it because it has another text.
   * @param {Request} request
   * @param {string} [text] the text of the owner, unless it is the one that was sent
   */
  answered(request, text) {
    const {edit, state, message: {op, data}, premise} = request;
    const paragraph = this.paragraph(data.id);
    const change = premise?.fields.get(data.id);
    if (state === 'done' && op === 'RUN_PARAGRAPH' && paragraph && change) {
      /* The message about a run can come after the next request has left. */
      Object.assign(paragraph, withFields(paragraph, joinFields(change.base, change.mine, fieldsOf(this.note, data.id))));
    } else if (state === 'done' && op === 'RUN_ALL_PARAGRAPHS') {
      /* The owner has these fields during the run. If that does not reach a paragraph, it returns to the former ones. */
      this.unreached = new Map(contents(request.message).map(({id, ...fields}) => [id, digestsOf(withFields({id}, fields))]));
    }
    if (state !== 'done' && op === 'PARAGRAPH_REMOVE') {
      request.refusal = 'Somebody else has changed the paragraph meanwhile';
    }
    if (!paragraph || (!edit && text === undefined)) {
      return;
    }
    if (state !== 'done' && this.personal()) {
      /* The shared text is that of another user, so the patch does not fit. The user's copy takes the whole text. */
      request.since = edit ? undefined : request.since;
      return;
    }
    if (edit) {
      paragraph.text = state === 'done' ? edit.after : edit.before;
    }
    if (this.takeText(paragraph, text ?? edit?.sent ?? '')) {
      this.show({op: 'PARAGRAPH', data: {paragraph}});
      this.page.markAsSent(paragraph.id);
    }
  }

  /**
   * Records the text of the owner, and puts the user's changes on top of it.
   * @param {Paragraph} paragraph
   * @param {string} text
   * @param {number} [at] where its author has typed
   * @returns {boolean} whether the page needs a message with the result
   */
  takeText(paragraph, text, at) {
    const {id} = paragraph;
    const echo = this.requests.some(({edit, state}) => state === 'sent' && edit?.id === id && edit.after === text);
    if (echo || text === (paragraph.text ?? '')) {
      paragraph.text = text;
      return false;
    }
    this.addDrafts([paragraph]);
    return this.rebase(paragraph, text, this.wanted(id), at);
  }

  /**
   * @param {Paragraph} paragraph
   * @param {string} text of the owner
   * @param {string} shown the text of the page
   * @param {number} [at] as for `takeText`
   * @returns {boolean} whether the page needs a message with the result
   */
  rebase(paragraph, text, shown, at) {
    let result = {text, conflict: false};
    let signs = '';
    const origin = this.waiting(paragraph.id)[0]?.before;
    for (const edit of this.waiting(paragraph.id)) {
      const {before, after} = edit;
      edit.before = result.text;
      result = merge(before, after, result.text);
      edit.after = result.text;
      if (result.conflict || signs) {
        signs = [digest(result.text), ...merge(origin, after, text).seams ?? []].join(' ');
        edit.conflict = `${edit.conflict ?? ''} ${signs}`;
      }
    }
    if (signs) {
      this.conflicts.found(paragraph, result.text, signs);
    }
    paragraph.text = text;
    if (result.text === shown) {
      return false;
    }
    const editor = this.usedEditor(paragraph.id);
    editor?.write(forEditors(result.text), at);
    return !editor;
  }

  /** @param {Paragraph} paragraph */
  name(paragraph) {
    const {id, title} = paragraph;
    return `paragraph ${title ? `"${title}"` : this.note.paragraphs.findIndex((each) => each.id === id) + 1}`;
  }

  /**
   * The page replaces text, title and settings of a paragraph by those of each message about it.
   * @param {Paragraph} paragraph
   */
  withOwnChanges(paragraph) {
    const {id} = paragraph;
    const fields = this.fields(id);
    const own = equal(fields, fieldsOf(this.note, id)) ? {...paragraph} : withFields(paragraph, fields);
    if (own.config?.editorHide && own.config.editorSetting?.editOnDblClick && !this.hidden && this.page.editor(id)?.focused) {
      /* The new interface sends nothing when a double click opens an editor. */
      own.config = {...own.config, editorHide: false, tableHide: true};
    }
    own.settings &&= this.withFormDrafts(id, own.settings);
    return {...own, text: this.usedEditor(id)?.read() ?? forEditors(this.wanted(id))};
  }

  /**
   * Lets the page draw the note anew, which replaces all editors and takes seconds.
   * @param {string} [msgId] of the request that this answers
   */
  showWhole(msgId) {
    /* Runs take the saved values of the note, and a new box would not save its text. */
    this.formDrafts.delete(WHOLE_NOTE);
    if (this.hidden) {
      this.formDrafts.clear();
    }
    const paragraphs = this.note.paragraphs.map((each) => this.withOwnChanges(each));
    this.hidden = false;
    this.redrawDue = false;
    this.page.show({op: 'NOTE', data: {note: {...this.note, paragraphs}}, msgId});
  }

  /** @param {Message} message */
  show(message) {
    const {op, data} = message;
    if (this.hidden) {
      return;
    }
    if (MOVE_FOCUS.has(op) && !this.requests.some(({message: asked, state, late, since = -1}) =>
      isEffectOf(message, asked, this.note) && state === 'sent' && !late && since >= this.page.typedAt())) {
      this.page.keepFocus();
    }
    const note = this.fields(WHOLE_NOTE);
    const changed = !equal(note, fieldsOf(this.note, WHOLE_NOTE));
    this.page.show({...message, data: {
      ...data,
      ...data.paragraph && {paragraph: this.withOwnChanges(data.paragraph)},
      ...op === 'NOTE_UPDATED' && changed && {name: note.title, config: note.config},
      ...op === 'SAVE_NOTE_FORMS' && {formsData: this.withFormDrafts(WHOLE_NOTE, {...data.formsData, ...changed && {params: note.params}})},
    }});
  }

  /**
   * Takes back what the page has shown in advance for a request that is given up, such as the status of a run.
   * @param {Message} message
   */
  takeBack({op, data}) {
    const paragraph = this.paragraph(data?.id);
    const {id, name, config, info} = this.note;
    if (op === 'PARAGRAPH_REMOVE') {
      this.discarded.delete(data.id);
    } else if (/^NOTE_|_MODE$/.test(op) && data?.id === id) {
      this.show({op: 'NOTE_UPDATED', data: {name, config, info}});
    } else if (op === 'RUN_PARAGRAPH' && paragraph
        && !this.requests.some(({message}) => message.op === op && message.data.id === data.id)) {
      this.show({op: 'PARAGRAPH', data: {paragraph}});
    }
  }

  /**
   * Handles a message of the owner about a part of the note.
   * @param {Message} message
   * @param {boolean} withText false if the text in a paragraph is not that of the owner
   * @returns {boolean} false if it does not fit this copy of the note
   */
  fromOwner(message, withText = true) {
    const {op, data} = message;
    const paragraph = this.paragraph(data.paragraph?.id ?? data.paragraphId ?? data.id);
    if (op === 'PATCH_PARAGRAPH') {
      const text = paragraph && applyPatch(paragraph.text ?? '', data.patch);
      const shown = this.wanted(data.paragraphId);
      if (paragraph && this.personal()) {
        this.copies.patched(paragraph, false);
      }
      if (paragraph && text !== undefined && this.takeText(paragraph, text, startOfPatch(data.patch))) {
        this.show({op, data: {...data, patch: makePatch(forEditors(shown), forEditors(this.wanted(paragraph.id)))}});
      }
      return text !== undefined || this.personal();
    }
    if (op === 'PARAGRAPH' ? !paragraph : op === 'PARAGRAPH_ADDED' && paragraph) {
      return true;
    }
    if (op === 'PARAGRAPH' && paragraph) {
      if (this.personal() && withText) {
        this.copies.received(data.paragraph, paragraph, this.waiting(paragraph.id)[0]?.sent);
      }
      const text = data.paragraph.text ?? '';
      /* The thread of a run may have read the text before the user's last change. */
      if (text !== (paragraph.text ?? '') && text !== this.waiting(paragraph.id)[0]?.sent
          && this.requests.some(({edit}) => edit?.id === paragraph.id && edit.before === text)) {
        return false;
      }
      this.takeParagraph(paragraph, message);
      return true;
    }
    if (op === 'PARAGRAPH_REMOVED' && paragraph) {
      this.addDrafts([paragraph]);
      this.removed(paragraph, this.wanted(paragraph.id));
    }
    follow(this.note, message);
    this.show(message);
    return true;
  }

  /**
   * @param {Paragraph} former
   * @param {Message} message with the present paragraph
   */
  takeParagraph(former, message) {
    const {paragraph} = message.data;
    const own = this.requests.find(({edit, state}) => state === 'sent' && edit?.id === former.id);
    const otherText = this.takeText(former, paragraph.text ?? '');
    const shown = withFields(former, this.fields(former.id));
    follow(this.note, message);
    this.conflicts.read(paragraph, former);
    /* A personal copy in a message can be outdated. */
    if (!this.personal()) {
      this.unreached.delete(former.id);
    }
    if (otherText || !own || !this.isSuperseded(own) || !looksSame(shown, withFields(paragraph, this.fields(former.id)))) {
      /* Up to Zeppelin 0.12.1, a page drops a paragraph with a msgId if it has sent any message since. */
      this.show({...message, msgId: undefined});
    }
    if (otherText) {
      this.page.markAsSent(former.id);
    }
  }

  /**
   * Whether the echo of a change would take back what the user has done since: a title, a form value, a start.
   * @param {Request} request
   */
  isSuperseded({message: {op, data}, late, since}) {
    return op !== 'RUN_PARAGRAPH' && (late || since === undefined || since < this.page.typedAt(data.id)
      || this.requests.some(({message, state}) => state === 'new' && message.op === 'RUN_PARAGRAPH' && message.data.id === data.id));
  }

  /**
   * Takes all but the text from a message whose order among the changes is unknown.
   * @param {Paragraph} paragraph
   */
  takeStatus(paragraph) {
    this.fromOwner({op: 'PARAGRAPH', data: {paragraph: {...paragraph, text: this.paragraph(paragraph.id)?.text}}}, false);
  }

  /**
   * The fields of a paragraph in which the user has typed something that the owner has not confirmed.
   * @param {string} id
   */
  unconfirmed(id) {
    const fields = this.fields(id);
    const filledIn = !equal({...fields, config: {}}, {...fieldsOf(this.note, id), config: {}});
    return filledIn || this.waiting(id).some((edit) => edit.before !== edit.after) ? fields : undefined;
  }

  /**
   * Drops the requests about a paragraph that is gone, but keeps what the user has typed in it.
   * @param {Paragraph} paragraph
   * @param {string} shown
   */
  removed(paragraph, shown, fields = this.unconfirmed(paragraph.id)) {
    const its = this.requests.filter((each) => each.kind === 'change' && each.message.data?.id === paragraph.id);
    for (const request of its) {
      request.edit = undefined;
      request.premise = undefined;
      if (request.state === 'new') {
        refuseBehind(request, request.refusal === '' ? [] : this.requests);
        this.requests.splice(this.requests.indexOf(request), 1);
        if (/^(RUN|MOVE)_/.test(request.message.op) && request.refusal !== '') {
          const verb = request.message.op === 'RUN_PARAGRAPH' ? 'run' : 'moved';
          this.page.tell(`Your paragraph was not ${verb}. The note does not have the paragraph any more.`);
        }
      }
    }
    if (fields && this.discarded.get(paragraph.id) !== shown) {
      const index = this.note.paragraphs.indexOf(paragraph);
      this.add({op: 'COPY_PARAGRAPH', data: {index, ...this.content(withFields(paragraph, fields), shown)}});
      this.page.tell(`The note has lost ${this.name(paragraph)} while you edited it. Your text goes into a new paragraph.`);
    }
  }

  /**
   * Removes the changes that a saved note contains, and queues the others again.
   * @param {Note} note
   * @param {number} saved number of the page's last change according to the note
   * @returns {Set<string>} ids of the paragraphs that the removed changes have run
   */
  settle(note, saved) {
    const sent = this.requests.filter((each) => each.kind === 'change' && each.state !== 'new');
    const started = new Set();
    for (const request of sent) {
      const {edit, message: {op}} = request;
      const paragraph = note.paragraphs.find((each) => each.id === edit?.id);
      let last = saved;
      if (paragraph && op === 'PATCH_PARAGRAPH' && !this.personal()) {
        /* A save in the background does not read number and text at one moment. The text decides. */
        for (const other of sent.filter((each) => each.edit?.id === paragraph.id)) {
          const side = [other.edit?.after, other.edit?.before].indexOf(paragraph.text ?? '');
          last = side < 0 ? last : other.number - side;
        }
      }
      request.state = 'new';
      if (request.number > last) {
        continue;
      }
      this.requests.splice(this.requests.indexOf(request), 1);
      if (edit && op === 'RUN_PARAGRAPH') {
        started.add(edit.id);
      }
      if (edit && WITH_TEXT.has(op) && this.personal()) {
        this.copies.saved(edit.id, edit.after);
      }
    }
    return started;
  }

  /**
   * Whether a note that was sent to all pages can replace this copy. Other paragraphs in it may be older than the user's
   * last change. In personalised mode, it has the shared paragraphs in place of the user's.
   * @param {Note} note
   */
  fits(note) {
    const own = this.note.paragraphs;
    return !this.personal(note) && note.paragraphs.length === own.length && note.paragraphs.every((each, at) =>
      each.id === own[at].id && (each.text ?? '') === (own[at].text ?? '') && looksSame(each, own[at]));
  }

  /**
   * Goes over to another version of the note.
   * @param {Note} note
   * @param {number | undefined} saved as for `settle`; absent for a note that `fits`
   * @param {boolean} whole whether the page gets the whole note, which replaces its editors
   * @param {string} [msgId] as for `showWhole`
   */
  replace(note, saved, whole, msgId) {
    const texts = new Map(note.paragraphs.map((each) => [each.id, each.text ?? '']));
    const old = this.note;
    this.addDrafts(old.paragraphs.filter(({id, text}) =>
      whole || texts.get(id) !== (text ?? '') || this.requests.some(({edit}) => edit?.id === id)));
    if (saved !== undefined) {
      /* After a round, the user takes all text for saved. Zeppelin sends it only after a pause in typing. */
      this.addUnsent();
    }
    const shown = old.paragraphs.map(({id}) => this.wanted(id));
    /* The note also records a patch for a paragraph that it had lost already. */
    const orphans = old.paragraphs.map(({id}) => texts.has(id) ? undefined : this.unconfirmed(id));
    const started = saved === undefined ? [] : this.settle(note, saved);
    if (!this.personal(note)) {
      this.copies = new PersonalCopies([], this.conflicts);
      this.unreached.clear();
    } else {
      for (const copy of note.paragraphs) {
        const at = old.paragraphs.findIndex(({id}) => id === copy.id);
        const text = this.waiting(copy.id)[0]?.before ?? shown[at];
        this.copies.keep(copy, whole || at < 0 ? undefined : {...old.paragraphs[at], text});
        texts.set(copy.id, copy.text ?? '');
      }
    }
    /** @type {string[]} */
    const otherTexts = [];
    old.paragraphs.forEach((paragraph, index) => {
      const text = texts.get(paragraph.id);
      if (text === undefined) {
        this.removed(paragraph, shown[index], orphans[index]);
      } else if (saved !== undefined && this.rebase(paragraph, text, shown[index])) {
        otherTexts.push(paragraph.id);
      }
    });
    this.note = note;
    if (isInTrash(old) !== isInTrash(note)) {
      this.redrawLater();
    }
    note.paragraphs.forEach((each) => this.conflicts.read(each, old.paragraphs.find(({id}) => id === each.id)));
    if (whole) {
      this.showWhole(msgId);
    } else if (!this.hidden) {
      differences(old, note, new Set([...started, ...otherTexts])).forEach((message) => this.show(message));
      otherTexts.forEach((id) => this.page.markAsSent(id));
    }
  }
}
