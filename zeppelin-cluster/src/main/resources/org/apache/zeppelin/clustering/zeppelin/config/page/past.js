/* SPDX-License-Identifier: Apache-2.0 */
/* Keeps an earlier version of a note apart from the present one: the page sends no change while it has a version, and
 * gets nothing of the present note. Has no clock, socket or DOM.
 *
 * Zeppelin's controls stay active in a version, and the server would apply their messages to the present note. Pages
 * with zeppelin.cluster.page.failover=false lack this filter. */

import {forEditors} from './text.js';

/**
 * @import {Message, Note} from './note.js'
 * @typedef {{noteId: string, revisionId: string}} Version
 */

/** A page with a version sends these, "Set revision", and what the list of notes offers. It sends nothing else. */
const HARMLESS = /^(PING$|LIST_|GET_|UNSUBSCRIBE_|NOTE_REVISION|NEW_NOTE$|IMPORT_NOTE$)/;
const OF_LIST = /FOLDER|TRASH$|^RESTORE_|^NOTE_RENAME$|^DEL_NOTE$|_ALL_OUTPUT$|^RELOAD_NOTES_/;

/** Editors and results send these by themselves, so the user is not told of their refusal. */
const UNASKED = /^(EDITOR_SETTING|COMPLETION|ANGULAR_)/;

/** These are about the present note, whose paragraphs have the same ids as those of its versions. */
const OF_PRESENT = /PARA|^PROGRESS$|^NOTE(_UPDATED|_RUNNING_STATUS)?$|_NOTE_FORMS$|^ANGULAR_|^APP_/;

const NOT_SAVED = 'An earlier version cannot change the note, so nothing was saved or run. To work on the note, choose "Head".';
const NOT_SHOWN = 'The note was not set back, because the page does not show that version.';

/**
 * @param {Version | undefined} a
 * @param {Version | undefined} b
 */
function isSameVersion(a, b) {
  return a !== undefined && a.noteId === b?.noteId && a.revisionId === b.revisionId;
}

/**
 * A version has no buttons that show hidden code or results, such as the source of Markdown.
 * @param {Note} note
 * @returns {Note}
 */
function unfolded(note) {
  const paragraphs = note.paragraphs.map((each) =>
    ({...each, text: forEditors(each.text), config: {...each.config, editorHide: false, tableHide: false}}));
  return {...note, paragraphs};
}

/**
 * What the page shows in place of a version. Without a note, it would keep the former version, or have no list of them.
 * @param {string} id
 * @param {string} reason
 * @returns {Note}
 */
function unavailable(id, reason) {
  const name = 'Version not available';
  const results = {code: 'ERROR', msg: [{type: 'TEXT', data: reason}]};
  const paragraph = {id: 'unavailable', text: '', results, config: {editorHide: true}, settings: {params: {}, forms: {}}};
  return {id, name, path: `/${name}`, config: {}, info: {}, paragraphs: [paragraph]};
}

/**
 * The past begins with the page's request for a version, because the page sends its last edits before that, when its
 * address has already changed. It ends when the page gets a present note, because a version also sends its edits at
 * the end.
 */
export class Past {
  /**
   * @param {() => string} address the fragment of the page's URL
   * @param {(sentence: string) => void} tell shows a sentence in place of the former one; empty for none
   */
  constructor(address, tell) {
    this.address = address;
    this.tell = tell;
    /** @type {(Message & {data: Version}) | undefined} the last request for a version; absent in the present */
    this.request = undefined;
    /** @type {'asked' | 'shown' | 'unavailable'} */
    this.state = 'asked';
  }

  /** @returns {Version | undefined} the version that the address names */
  addressed() {
    const [, noteId, revisionId] = /^#\/notebook\/([^/]+)\/revision\/([^/?;]+)/.exec(this.address()) ?? [];
    return noteId ? {noteId, revisionId} : undefined;
  }

  /** Whether the user is looking at a version, or waits for one. */
  isOpen() {
    return this.request !== undefined && this.addressed() !== undefined;
  }

  /**
   * Whether a message of the page may be sent.
   * @param {Message} message
   */
  admits(message) {
    const {op, data} = message;
    if (op === 'NOTE_REVISION') {
      this.request = {...message, data};
      this.state = 'asked';
    }
    if (!this.request || HARMLESS.test(op)) {
      return true;
    }
    if (op === 'SET_NOTE_REVISION') {
      return (this.state === 'shown' && isSameVersion(data, this.request.data)) || this.refuse(NOT_SHOWN);
    }
    if (OF_LIST.test(op) && (!this.isOpen() || data?.id !== this.request.data.noteId)) {
      return true;
    }
    return this.isOpen() && !UNASKED.test(op) && this.refuse(NOT_SAVED);
  }

  /**
   * Whether the page may make a request by HTTP.
   * @param {string} method
   * @param {string} path on Zeppelin's server
   */
  admitsCall(method, path) {
    return !this.isOpen() || /^(GET|HEAD)$/i.test(method) || !/\/api\/(?!login(\/logout)?$)/.test(path) || this.refuse(NOT_SAVED);
  }

  /** @param {string} sentence */
  refuse(sentence) {
    this.tell(sentence);
    return false;
  }

  /**
   * The new interface changes only its address when the user goes from one version to another.
   * @returns {Message[]} the requests that the page should have made
   */
  missingRequests() {
    const version = this.addressed();
    if (!this.request || !version || isSameVersion(version, this.request.data)) {
      return [];
    }
    return [{...this.request, data: version}, {...this.request, op: 'LIST_REVISION_HISTORY', data: {noteId: version.noteId}}];
  }

  /**
   * @param {Message} message
   * @returns {Message[]} what the page gets for it
   */
  forPage(message) {
    const {op, data} = message;
    if (op === 'NOTE' && this.request && !this.isOpen()) {
      this.request = undefined;
      this.tell('');
    }
    if (op === 'NOTE_REVISION') {
      const awaited = this.isOpen() && isSameVersion(data, this.request?.data);
      return awaited ? this.draw(data.note, 'This version of the note is gone.', message.msgId) : [];
    }
    if (this.isOpen() && this.state === 'asked' && (op === 'ERROR_INFO' || op === 'AUTH_INFO')) {
      return [...this.draw(undefined, data.info), message];
    }
    if (op === 'LIST_REVISION_HISTORY' && data.revisionList) {
      return [{...message, data: {...data, revisionList: this.withAddressed(data.revisionList)}}];
    }
    return this.request && OF_PRESENT.test(op) ? [] : [message];
  }

  /**
   * @param {Note | undefined} version
   * @param {string} reason why there is none
   * @param {string} [msgId] of the request that this answers
   * @returns {Message[]}
   */
  draw(version, reason, msgId) {
    this.state = version ? 'shown' : 'unavailable';
    const note = version ? unfolded(version) : unavailable(this.request?.data.noteId, reason);
    return [
      {op: 'NOTE_REVISION', data: {...this.request?.data, note}, msgId},
      /* The new interface draws the forms of the whole note only for this message. */
      {op: 'SAVE_NOTE_FORMS', data: {formsData: {forms: note.noteForms ?? {}, params: note.noteParams ?? {}}}},
    ];
  }

  /**
   * Both interfaces name a version that their list lacks like the former one, or "Head".
   * @param {{id: string}[]} revisions
   */
  withAddressed(revisions) {
    const id = this.addressed()?.revisionId;
    return !id || revisions.some((each) => each.id === id) ? revisions : [...revisions, {id, message: 'Not available', time: 'unknown'}];
  }
}
