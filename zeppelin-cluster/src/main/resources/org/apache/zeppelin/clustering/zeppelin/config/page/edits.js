/* SPDX-License-Identifier: Apache-2.0 */
/* Joins the unsaved changes of the user with what the owner of the note reports. Has no clock, socket or DOM. */

import {differences, follow} from './note.js';
import {applyPatch, digest, makePatch, merge} from './text.js';

/**
 * @import {Message, Note, Paragraph} from './note.js'
 *
 * @typedef {object} Editor
 * @property {boolean} used false while it may still be loading the text that the page was sent
 * @property {() => string} read
 * @property {(text: string) => void} write keeps cursor, selection and undo history
 *
 * @typedef {object} Page
 * @property {(message: Message) => void} show passes a message to Zeppelin's code
 * @property {(paragraphId: string) => Editor | undefined} editor
 * @property {(noteId: string) => boolean} shows
 * @property {() => void} keepFocus the next messages must not move the cursor to another paragraph
 * @property {(sentence: string, unsaved?: {id: string, text: string}) => void} tell
 *
 * @typedef {object} Request a message of the page, until nothing can lose it
 * @property {Message} message
 * @property {'view' | 'read' | 'change' | 'command'} kind
 * @property {'new' | 'sent' | 'done'} state done: executed, but not saved yet
 * @property {number} number of its last transmission
 * @property {number} attempts
 * @property {number} [since] when the user made it, in milliseconds; absent if this script did
 * @property {boolean} [late] it has waited through an interruption
 * @property {{id: string, before: string, after: string, base?: string, sent?: string}} [edit] its change of a
 *   text; base and sent are before and after at its last transmission
 * @property {string} [lastStart] for a run: the start of the paragraph's previous run
 * @property {{number: number, witnesses: string[]}} [first] for a run: the first transmission that may have begun it
 */

const WITH_TEXT = new Set(['COMMIT_PARAGRAPH', 'RUN_PARAGRAPH', 'PARAGRAPH_EXECUTED_BY_SPELL']);
const MOVE_FOCUS = new Set(['PARAGRAPH_ADDED', 'PARAGRAPH_REMOVED', 'PARAGRAPH_MOVED', 'NOTE_UPDATED']);

/**
 * Editors change the ends of lines by themselves.
 * @param {string | undefined} a
 * @param {string | undefined} b
 */
function sameLines(a, b) {
  return (a ?? '').replaceAll('\r', '') === (b ?? '').replaceAll('\r', '');
}

/**
 * Completes the sentence about a request that is given up. With a witness, a run begins before its save.
 * @param {Request} request
 */
export function doubt({first}) {
  return first?.witnesses.length ? ' An attempt before the interruption may have run it. Check its effects.' : '';
}

/**
 * @param {Request} request a run that is given up
 * @param {string} reason
 */
export function notRun(request, reason) {
  return `${doubt(request) ? 'Your run was not repeated' : 'Your paragraph was not run'}. ${reason}.${doubt(request)}`;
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
    /** The page shows an old revision, whose paragraphs have the same ids. */
    this.hidden = false;
    /** @type {Set<string>} ids of the paragraphs that the user has removed */
    this.discarded = new Set();
    /** @type {Map<string, string>} by paragraph id: the text that Zeppelin's code takes for saved despite a draft */
    this.beforeDraft = new Map();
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
      request.edit = {id, before: this.wanted(id), after: text};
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
    this.requests.splice(at, 0, request);
  }

  /**
   * @param {Message} message
   * @param {number} now
   */
  fromPage(message, now) {
    const {op, data} = message;
    let text;
    if (op === 'PATCH_PARAGRAPH' && this.paragraph(data.id)) {
      /* The patch of the page starts from a text that may be older than the last merge. */
      text = this.page.editor(data.id)?.read() ?? applyPatch(this.wanted(data.id), data.patch);
      if (text === undefined) {
        throw new Error('The patch of the page does not fit the text of the paragraph');
      }
    } else if (WITH_TEXT.has(op) && this.paragraph(data.id)) {
      text = data.paragraph ?? '';
    } else if (op === 'RUN_ALL_PARAGRAPHS') {
      this.addDrafts();
    } else if (op === 'PARAGRAPH_REMOVE') {
      this.discarded.add(data.id);
    }
    if (text !== undefined) {
      this.beforeDraft.delete(data.id);
    }
    this.add(message, now, text);
  }

  /** Queues typed text that the page has not sent yet. */
  addDrafts(paragraphs = this.note.paragraphs) {
    for (const {id} of paragraphs) {
      const editor = this.usedEditor(id);
      if (editor && editor.read() !== this.wanted(id)) {
        this.beforeDraft.set(id, this.beforeDraft.get(id) ?? this.wanted(id));
        this.add({op: 'PATCH_PARAGRAPH', data: {id}}, undefined, editor.read());
      }
    }
  }

  /** Zeppelin sends nothing if the user takes a draft back, although this script has saved that draft. */
  addUndoneDrafts() {
    for (const [id, text] of this.beforeDraft) {
      if (this.paragraph(id) && this.usedEditor(id)?.read() === text) {
        this.beforeDraft.delete(id);
        this.add({op: 'PATCH_PARAGRAPH', data: {id}}, undefined, text);
      }
    }
  }

  /**
   * True for a run of code that has changed since the user has started it.
   * @param {Request} request
   */
  runsOtherCode({message: {op, data}, edit, late}) {
    if (op === 'RUN_ALL_PARAGRAPHS' && late) {
      /** @type {{id: string, paragraph?: string}[]} */
      const all = JSON.parse(data.paragraphs);
      return all.some(({id, paragraph}) => !sameLines(paragraph, this.paragraph(id)?.text));
    }
    return op === 'RUN_PARAGRAPH' && edit !== undefined && !sameLines(edit.after, data.paragraph);
  }

  /**
   * Adapts the first change to the present note.
   * @param {Request} request
   * @param {boolean} patches whether this Zeppelin executes patches
   * @returns {{message: Message, digests: string[]}} digests: of the text before and afterwards
   */
  prepare(request, patches) {
    const {message, edit} = request;
    const data = {...message.data};
    let {op} = message;
    if (typeof data.index === 'number') {
      data.index = Math.min(data.index, this.note.paragraphs.length - Number(op === 'MOVE_PARAGRAPH'));
    }
    const paragraph = edit && this.paragraph(edit.id);
    if (!edit || !paragraph) {
      return {message: {...message, data}, digests: []};
    }
    edit.before = paragraph.text ?? '';
    edit.base = edit.before;
    edit.sent = edit.after;
    request.lastStart = paragraph.dateStarted;
    /* A patch does not change the personal copy of a paragraph. */
    const personal = this.note.config?.personalizedMode === 'true';
    if (op !== 'PATCH_PARAGRAPH') {
      data.paragraph = edit.after;
    } else if (patches && !personal && !/\p{Cs}/u.test(edit.before + edit.after)) {
      Object.assign(data, {noteId: this.note.id, patch: makePatch(edit.before, edit.after)});
    } else {
      op = 'COMMIT_PARAGRAPH';
      Object.assign(data, this.content(paragraph, edit.after));
    }
    return {message: {...message, op, data}, digests: personal ? [] : [edit.before, edit.after].map(digest)};
  }

  /**
   * @param {Paragraph} paragraph
   * @param {string} text
   */
  content({title, config, settings}, text) {
    return {noteId: this.note.id, title, paragraph: text, config: config ?? {}, params: settings?.params ?? {}};
  }

  /**
   * The owner has executed a change of a text, or has refused it because it has another text.
   * @param {Request} request
   * @param {string} [text] the text of the owner, unless it is the one that was sent
   */
  answered({edit, state}, text) {
    const paragraph = edit && this.paragraph(edit.id);
    if (edit && paragraph) {
      paragraph.text = state === 'done' ? edit.after : edit.before;
      if (this.takeText(paragraph, text ?? edit.sent ?? '')) {
        this.show({op: 'PARAGRAPH', data: {paragraph}});
      }
    }
  }

  /**
   * Records the text of the owner, and puts the user's changes on top of it.
   * @param {Paragraph} paragraph
   * @param {string} text
   * @returns {boolean} whether the page needs a message with the result
   */
  takeText(paragraph, text) {
    const {id} = paragraph;
    const echo = this.requests.some(({edit, state}) => state === 'sent' && edit?.id === id && edit.after === text);
    if (echo || text === (paragraph.text ?? '')) {
      paragraph.text = text;
      return false;
    }
    this.addDrafts([paragraph]);
    return this.rebase(paragraph, text, this.wanted(id));
  }

  /**
   * @param {Paragraph} paragraph
   * @param {string} text of the owner
   * @param {string} shown the text of the page
   * @returns {boolean} whether the page needs a message with the result
   */
  rebase(paragraph, text, shown) {
    let result = {text, conflict: false};
    for (const edit of this.waiting(paragraph.id)) {
      const base = edit.before;
      edit.before = result.text;
      result = merge(base, edit.after, result.text);
      edit.after = result.text;
      if (result.conflict) {
        this.page.tell(`Somebody else has changed the same lines of ${this.name(paragraph)}.`
          + ' The paragraph has both changes. Check its text.');
      }
    }
    paragraph.text = text;
    if (result.text === shown) {
      return false;
    }
    const editor = this.usedEditor(paragraph.id);
    editor?.write(result.text);
    return !editor;
  }

  /** @param {Paragraph} paragraph */
  name(paragraph) {
    return `paragraph ${paragraph.title ? `"${paragraph.title}"` : this.note.paragraphs.indexOf(paragraph) + 1}`;
  }

  /**
   * The page replaces text, title and settings of a paragraph by those of each message about it.
   * @param {Paragraph} paragraph
   */
  withOwnChanges(paragraph) {
    const text = this.usedEditor(paragraph.id)?.read() ?? this.wanted(paragraph.id);
    const commit = this.requests.filter(({message: {op, data}, state}) =>
      op === 'COMMIT_PARAGRAPH' && data.id === paragraph.id && state !== 'done').at(-1)?.message.data;
    return {
      ...paragraph,
      ...commit && {title: commit.title, config: {...paragraph.config, ...commit.config}},
      ...text !== (paragraph.text ?? '') && {text},
    };
  }

  /** @param {Message} message */
  show(message) {
    const {op, data} = message;
    if (this.hidden) {
      return;
    }
    const expected = this.requests.some((each) => each.kind === 'change' && each.state === 'sent'
      && !each.late && each.since !== undefined && each.message.op !== 'PATCH_PARAGRAPH');
    if (MOVE_FOCUS.has(op) && !expected) {
      this.page.keepFocus();
    }
    this.page.show(op === 'PARAGRAPH' ? {...message, data: {paragraph: this.withOwnChanges(data.paragraph)}} : message);
  }

  /** Takes back what the page has shown in advance, such as the status of a run. */
  showAgain() {
    this.note.paragraphs.forEach((paragraph) => this.show({op: 'PARAGRAPH', data: {paragraph}}));
  }

  /**
   * Handles a message of the owner about a part of the note.
   * @param {Message} message
   * @returns {boolean} false if it does not fit this copy of the note
   */
  fromOwner(message) {
    const {op, data} = message;
    const paragraph = this.paragraph(data.paragraph?.id ?? data.paragraphId ?? data.id);
    if (op === 'PATCH_PARAGRAPH') {
      const text = paragraph && applyPatch(paragraph.text ?? '', data.patch);
      const shown = this.wanted(data.paragraphId);
      if (paragraph && text !== undefined && this.takeText(paragraph, text)) {
        this.show({op, data: {...data, patch: makePatch(shown, this.wanted(paragraph.id))}});
      }
      return text !== undefined;
    }
    if (op === 'PARAGRAPH' ? !paragraph : op === 'PARAGRAPH_ADDED' && paragraph) {
      return true;
    }
    if (op === 'PARAGRAPH' && paragraph) {
      const text = data.paragraph.text ?? '';
      /* The thread of a run may have read the text before the user's last change. */
      if (text !== (paragraph.text ?? '') && text !== this.waiting(paragraph.id)[0]?.sent
          && this.requests.some(({edit}) => edit?.id === paragraph.id && edit.before === text)) {
        return false;
      }
      if (this.takeText(paragraph, text)) {
        /* With an id, the page may drop the message. */
        delete message.msgId;
      }
    } else if (op === 'PARAGRAPH_REMOVED' && paragraph) {
      this.addDrafts([paragraph]);
      this.removed(paragraph, this.wanted(paragraph.id));
    }
    follow(this.note, message);
    this.show(message);
    return true;
  }

  /**
   * Takes all but the text from a message whose order among the changes is unknown.
   * @param {Paragraph} paragraph
   */
  takeStatus(paragraph) {
    this.fromOwner({op: 'PARAGRAPH', data: {paragraph: {...paragraph, text: this.paragraph(paragraph.id)?.text}}});
  }

  /**
   * Drops the requests about a paragraph that is gone, but keeps what the user has typed in it.
   * @param {Paragraph} paragraph
   * @param {string} shown
   */
  removed(paragraph, shown) {
    const its = this.requests.filter((each) => each.kind === 'change' && each.message.data?.id === paragraph.id);
    const typed = this.waiting(paragraph.id).some((edit) => edit.before !== edit.after);
    for (const request of its) {
      request.edit = undefined;
      if (request.state === 'new') {
        this.requests.splice(this.requests.indexOf(request), 1);
        if (request.message.op === 'RUN_PARAGRAPH') {
          this.page.tell(notRun(request, 'The note does not have the paragraph any more'));
        }
      }
    }
    if (typed && !this.discarded.has(paragraph.id)) {
      const index = this.note.paragraphs.indexOf(paragraph);
      this.add({op: 'COPY_PARAGRAPH', data: {index, ...this.content(paragraph, shown)}});
      this.page.tell(`The note has lost ${this.name(paragraph)} while you edited it. Your text goes into a new paragraph.`);
    }
  }

  /**
   * Removes the changes that a saved note contains, and queues the others again.
   * @param {Note} note
   * @param {number} saved number of the page's last change according to the note
   * @returns {Set<string>} ids of the paragraphs that the removed changes concern
   */
  settle(note, saved) {
    const sent = this.requests.filter((each) => each.kind === 'change' && each.state !== 'new');
    const concerned = new Set();
    for (const request of sent) {
      const {edit, message: {op}} = request;
      const paragraph = note.paragraphs.find((each) => each.id === edit?.id);
      let last = saved;
      if (paragraph && op === 'PATCH_PARAGRAPH') {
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
      const known = edit && this.paragraph(edit.id);
      if (paragraph && known && op === 'RUN_PARAGRAPH') {
        concerned.add(paragraph.id);
        if (paragraph.dateStarted === request.lastStart && !['PENDING', 'RUNNING'].includes(paragraph.status)) {
          this.page.tell(`A server was lost while it started ${this.name(known)}. Check its effects, then run it again.`);
        }
      }
    }
    return concerned;
  }

  /**
   * Goes over to another version of the note.
   * @param {Note} note
   * @param {number | undefined} saved as for `settle`; absent if the owner still answers all requests
   * @param {boolean} whole whether the page gets the whole note, which replaces its editors
   */
  replace(note, saved, whole) {
    const texts = new Map(note.paragraphs.map((each) => [each.id, each.text ?? '']));
    const old = this.note;
    this.addDrafts(old.paragraphs.filter(({id, text}) =>
      whole || texts.get(id) !== (text ?? '') || this.requests.some(({edit}) => edit?.id === id)));
    const shown = old.paragraphs.map(({id}) => this.wanted(id));
    const doubtful = saved === undefined ? new Set() : this.settle(note, saved);
    old.paragraphs.forEach((paragraph, index) => {
      const text = texts.get(paragraph.id);
      if (text === undefined) {
        this.removed(paragraph, shown[index]);
      } else if (saved === undefined ? this.takeText(paragraph, text) : this.rebase(paragraph, text, shown[index])) {
        doubtful.add(paragraph.id);
      }
    });
    this.note = note;
    if (whole) {
      const paragraphs = note.paragraphs.map((each) => this.withOwnChanges(each));
      this.hidden = false;
      this.page.show({op: 'NOTE', data: {note: {...note, paragraphs}}});
    } else {
      differences(old, note, doubtful).forEach((message) => this.show(message));
    }
  }
}
