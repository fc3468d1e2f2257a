/* SPDX-License-Identifier: Apache-2.0 */
/* Delivers each message of a page once, across connections and owners. Has no clock, socket or DOM.
 * docs/design/notes.md describes the protocol.
 *
 * A view, such as GET_NOTE, is repeated only if it is the last one. A read is repeated if it has no receipt, and a
 * change unless the saved note has its number. A command is sent only after a PING has been answered, and never
 * repeated. If its receipt is lost, or 16 other pages have changed the note since, the user must check the result.
 *
 * Changes leave in their order, so they wait behind a code completion, and another note opens only when they are
 * saved. */

import {Edits} from './edits.js';
import {WHOLE_NOTE} from './fields.js';
import {equal, fillIn, longTexts} from './note.js';
import {BINDS, cannotWait, objection, overtakes, premiseOf, refuseBehind} from './premises.js';

/**
 * @import {Page, Request} from './edits.js'
 * @import {Message, Paragraph} from './note.js'
 * @typedef {{outcome: string, number: number, saved?: number, pages?: string, text?: string, reason?: string}} Receipt
 */

/** These decide which messages the server sends afterwards. */
const VIEWS = new Set(['GET_NOTE', 'RELOAD_NOTE', 'GET_HOME_NOTE', 'LIST_NOTE_JOBS']);

/** A repetition of these does no harm. */
const READS = /^(LIST_|GET_|ANGULAR_|NOTE_REVISION|UNSUBSCRIBE_|CONVERT_|RELOAD_|COMPLETION|EDITOR_SETTING)/;

/** The open note records these. All other operations are commands, which are never repeated. */
const CHANGES = /PARAGRAPH|_NOTE_FORMS|^NOTE_UPDATE|PERSONALIZED_MODE|SAVE_INTERPRETER_BINDINGS|CHECKPOINT_NOTE/;

const PARTS_OF_NOTE = new Set(['PARAGRAPH', 'PATCH_PARAGRAPH', 'PARAGRAPH_ADDED', 'PARAGRAPH_REMOVED',
  'PARAGRAPH_MOVED', 'NOTE_UPDATED', 'NOTE_RUNNING_STATUS', 'SAVE_NOTE_FORMS']);

/** After this time, a run or a removal would surprise the user. Text is saved at any age. */
const MAX_AGE_MILLIS = 600000;
const MAX_ATTEMPTS = 5;

/** After this time without an answer, the user has turned to something else, or has tried again. */
const DELAY_MILLIS = 1000;

/** The same limit is in PageLedger.java. */
const SAVED_PAGES = 16;

/** An owner of another release can report others. */
const OUTCOMES = new Set(['opening', 'done', 'saved', 'stale', 'again', 'failed', 'refused']);

/** A server closes the connection if a message is too large. A shorter request is not the cause. */
const LARGE_CHARS = 65536;

/* In ticks of 250 ms. */
const ANSWER_TICKS = 40;
const MAX_PAUSE_TICKS = 8;

/**
 * After Zeppelin 0.12.1, a page and its server drop a text whose checksum does not fit. This script merges texts, so
 * the checksums of a page are about other ones. It has its own digests.
 * @param {Message} message
 */
function dropChecksums({data}) {
  delete data?.baseChecksum;
  delete data?.afterChecksum;
}

export class Exchange {
  /**
   * @param {string} id random, for each page
   * @param {Page} page
   * @param {(message: Message & {cluster?: string}, perishable?: boolean) => void} send the server returns a
   *   perishable message that the network has held up
   * @param {() => number} now in milliseconds
   */
  constructor(id, page, send, now) {
    this.id = id;
    this.page = page;
    this.send = send;
    this.now = now;
    /** @type {'offline' | 'pausing' | 'opening' | 'open'} */
    this.phase = 'offline';
    /** @type {Request[]} */
    this.requests = [];
    /** @type {Request[]} the variables that the page has just set */
    this.binds = [];
    /** @type {Omit<Message, 'op'> | undefined} */
    this.login = undefined;
    /** @type {Message | undefined} the last one of VIEWS */
    this.view = undefined;
    /** The page waits for the answer to `view`. */
    this.asked = false;
    /** @type {Edits | undefined} */
    this.edits = undefined;
    /** @type {Edits | undefined} the former note, which the page can show until `view` is answered */
    this.former = undefined;
    /** @type {Map<string, string>} */
    this.known = new Map();
    /** @type {{receipt: Receipt, overtaking: Paragraph[]} | undefined} the next NOTE belongs to it */
    this.announced = undefined;
    /** @type {Message[]} errors that wait for the outcome of their request */
    this.errors = [];
    /** @type {string[]} */
    this.lastErrors = [];
    /** @type {string[]} the numbers of all pages that the note had at the last opening */
    this.pages = [];
    /** The page may show an outdated note. */
    this.interrupted = false;
    /** Since the last opening, there was a time without a connection, an owner or a majority. */
    this.outage = false;
    this.patches = false;
    this.number = 0;
    /** The number of the last opening. The owner refuses the changes of other rounds. */
    this.round = 0;
    this.roundAnswered = true;
    /** The number of a PING that tests the connection for a command; -1 once it is answered. */
    this.probe = 0;
    this.ticks = 0;
    this.patience = ANSWER_TICKS;
    this.failures = 0;
    /** A note has arrived in this round that is not the answer to its opening, and that the page has not taken. */
    this.unannounced = false;
    /** Why the server cannot execute requests. */
    this.reason = '';
    /** Why the login has ended, if by a lock-out. The server tells that once: an ended login proves no identity. */
    this.lockOut = '';
    /** The note about whose schedule the page shows a notice. */
    this.noticed = '';
  }

  /** @returns {string | undefined} */
  noteId() {
    return this.view?.data?.id;
  }

  /** The changes and commands that can still be lost. */
  unsaved() {
    return this.requests.filter(({kind}) => kind === 'change' || kind === 'command');
  }

  /**
   * Sends the text that only the editors have, because the user is about to close or reload the page.
   * @param {boolean} delayed whether a change has waited for a while
   * @returns {boolean} whether the browser must ask the user first
   */
  leaving(delayed) {
    this.addUnsent();
    const atRisk = this.unsaved().some(({state, edit}) => delayed || this.phase !== 'open' || state === 'new' || edit);
    this.proceed();
    return atRisk;
  }

  /**
   * Queues the text that only the editors have. They show the former note until the next one arrives.
   * @returns {boolean} whether the former note is opened again for that
   */
  addUnsent() {
    const turns = Boolean(this.former?.unsent().length);
    if (turns) {
      this.turnBack();
    }
    this.edits?.addUnsent();
    return turns;
  }

  /** What the user reads during an interruption. */
  advice() {
    return this.unsaved().length > 0 || (this.edits ?? this.former)?.hasDrafts()
      ? 'Your changes are not saved yet. Keep this page open: it saves them as soon as it can.'
      : 'The connection to Zeppelin is lost. This page keeps trying.';
  }

  /** @param {Message} message */
  fromPage(message) {
    const {op, data, principal, ticket, roles} = message;
    dropChecksums(message);
    if (this.login && this.login.ticket !== ticket) {
      this.logOut();
    }
    this.login = {principal, ticket, roles};
    if (op === 'PING') {
      this.send(message);
      return;
    }
    const edits = this.edits ?? this.former;
    if (edits && !edits.hidden && CHANGES.test(op) && this.concerns(edits, op, data)) {
      this.turnBack();
      edits.fromPage(message, this.now());
      this.requests.filter((each) => each.message === message && op.startsWith('RUN_'))
        .forEach((run) => Object.assign(run, {binds: this.recentBinds()}));
    } else {
      const kind = VIEWS.has(op) ? 'view' : READS.test(op) ? 'read' : 'command';
      const premise = op === 'NOTE_RENAME' && this.edits?.note.id === data.id && edits ? premiseOf(message, edits) : undefined;
      const early = BINDS.test(op) && edits && overtakes(message, edits);
      if (kind === 'view') {
        this.edits?.addUnsent();
      }
      const outdated = this.askingEditor(message);
      if (outdated) {
        this.remove(outdated);
      }
      this.requests.push({message, kind, state: 'new', number: 0, attempts: 0, since: this.now(), premise, early});
      this.binds = [...this.recentBinds(), ...BINDS.test(op) ? this.requests.slice(-1) : []];
    }
    this.proceed();
  }

  /**
   * Saves an expression from the clock menu. The new interface sends only its presets.
   * Like them, this names a user unless the schedule has one, because Zeppelin requires that.
   * @param {string} cron
   */
  typedSchedule(cron) {
    if (this.edits && !this.edits.hidden) {
      const {title, config} = this.edits.fields(WHOLE_NOTE);
      const user = config?.cronExecutingUser ? {} : {cronExecutingUser: this.login?.principal, cronExecutingRoles: this.login?.roles};
      this.fromPage({op: 'NOTE_UPDATE', data: {id: this.edits.note.id, name: title, config: {...config, ...user, cron: cron.trim()}}, ...this.login});
    }
  }

  /**
   * The open request for the setting of the editor that this request or answer is about. An answer names only
   * the paragraph, so an editor has one such request, and gets the last answer before its receipt.
   * @param {Message} other
   */
  askingEditor({op, data}) {
    return this.requests.find(({message}) =>
      op === 'EDITOR_SETTING' && message.op === op && message.data?.paragraphId === data?.paragraphId);
  }

  recentBinds() {
    return this.binds.filter(({since = 0}) => this.now() - since <= DELAY_MILLIS);
  }

  /**
   * Whether a change is about the open note. The list of notes can also change others.
   * @param {Edits} edits
   * @param {string} op
   * @param {any} data
   */
  concerns(edits, op, data) {
    const named = /^NOTE_|_MODE$|_ALL_OUTPUT$/.test(op) ? data?.id : data?.noteId;
    return data !== undefined && (named === undefined || named === edits.note.id);
  }

  /** Sends what may be sent. A change waits for the outcome of the one before it. */
  proceed() {
    if (this.unannounced && this.phase === 'open' && this.edits && !this.awaitsCompletion()) {
      this.open(false);
    }
    for (const request of this.unsaved().filter(({state}) => state === 'new')) {
      const waits = this.outage || request.outage || (request.message.op.startsWith('RUN_') && this.isDelayed(request));
      const reason = request.refusal ?? (waits ? cannotWait(request) : undefined);
      if (reason !== undefined) {
        this.withdraw(request, reason);
      }
    }
    for (;;) {
      const next = this.requests.find(({kind, state}) => state === 'new' && (kind !== 'read' || this.phase !== 'pausing'));
      const earlier = this.unsaved().filter(({state}) => state !== 'new');
      if (next?.kind === 'view' && earlier.length === 0) {
        this.turnTo(next);
      } else if (!next || next.kind === 'view' || this.phase !== 'open'
          || ((next.kind !== 'read' || BINDS.test(next.message.op)) && earlier.some(({state}) => state === 'sent'))
          || (next.message.op.startsWith('RUN_') && this.requests.some(({message, state}) => state === 'sent' && BINDS.test(message.op)))) {
        return;
      } else if (next.kind === 'command' && this.probe >= 0) {
        this.probe ||= this.transmit({op: 'PING'}, 'other');
        return;
      } else if (this.stillWanted(next)) {
        this.submit(next);
      }
    }
  }

  /** @param {Request} request */
  isDelayed({late, since = Infinity}) {
    return late || this.now() - since > DELAY_MILLIS;
  }

  /** @param {Request} request */
  turnTo(request) {
    const earlier = this.requests.splice(0, this.requests.indexOf(request) + 1);
    /* A read without data is not about the former view. */
    this.requests.unshift(...earlier.filter(({kind, message}) => kind === 'read' && !message.data));
    this.view = request.message;
    this.asked = true;
    this.failures = 0;
    if (this.edits?.note.id !== this.noteId()) {
      this.former ??= this.edits;
      this.edits = undefined;
    }
    this.open(false);
  }

  /** Opens the former note again. Zeppelin applies a change to the open note, whichever note the change names. */
  turnBack() {
    if (this.former && this.view) {
      this.requests.unshift({message: this.view, kind: 'view', state: 'new', number: 0, attempts: 0});
      this.view = {op: 'GET_NOTE', data: {id: this.former.note.id}};
      this.asked = false;
      this.edits = this.former;
      this.former = undefined;
      this.open();
    }
  }

  /** @param {Request} request */
  stillWanted(request) {
    const {message, edit, since} = request;
    const old = since !== undefined && this.now() - since > MAX_AGE_MILLIS;
    let reason;
    if (request.attempts >= MAX_ATTEMPTS) {
      this.abandon([request], this.reason || 'The connection broke at each attempt. The request may be too large');
      return false;
    } else if (old && request.kind !== 'read' && (!edit || message.op === 'RUN_PARAGRAPH')) {
      reason = 'It has waited for more than ten minutes';
    } else {
      reason = request.refusal ?? (this.edits && objection(request, this.edits.note));
    }
    if (reason !== undefined) {
      this.withdraw(request, reason);
    }
    return reason === undefined;
  }

  /**
   * Gives up a request that the owner has not executed. What the user has typed for a run is still saved.
   * @param {Request} request
   * @param {string} reason empty if the user need not know
   */
  withdraw(request, reason) {
    const {message, edit, premise} = request;
    const {base, mine} = premise?.fields.get(message.data.id) ?? {};
    if (reason) {
      refuseBehind(request, this.requests);
    }
    request.withdrawn = true;
    request.refusal = undefined;
    if (edit && !equal([edit.before, base?.title, base?.params], [edit.after, mine?.title, mine?.params])) {
      request.message = {op: 'COMMIT_PARAGRAPH', data: {...message.data, noteId: this.noteId()}};
    } else {
      this.remove(request);
    }
    if (reason) {
      this.page.tell(`${edit ? 'Your paragraph was not run' : `Zeppelin has not executed ${this.describe(request)}`}. ${reason}.`);
    }
    this.edits?.takeBack(message);
  }

  /** A code completion waits for the start of its process, or for a running paragraph. All later messages wait behind it. */
  awaitsCompletion() {
    return this.requests.some(({message, since = 0}) => message.op === 'COMPLETION' && this.now() - since <= MAX_AGE_MILLIS);
  }

  /** @param {Request} request */
  submit(request) {
    const change = request.kind === 'change' && this.edits?.prepare(request, this.patches);
    const {message, digests} = change || {message: request.message, digests: []};
    if (request.late) {
      request.binds?.forEach((bind) => this.transmit(bind.message, 'other'));
    }
    request.state = 'sent';
    request.attempts++;
    /* A slow line delays each transmission, so only the first one is perishable. */
    const perishable = Boolean(change) && request.number === 0 && JSON.stringify(message).length < LARGE_CHARS
      && !this.awaitsCompletion();
    const clusterSeen = change ? this.edits?.seen(request) : undefined;
    request.number = this.transmit({...message, clusterSeen}, change ? 'change' : 'other', digests, perishable);
    this.probe = 0;
  }

  /**
   * @param {Message & {clusterSeen?: string}} message
   * @param {'open' | 'change' | 'other'} kind
   * @param {string[]} digests
   */
  transmit(message, kind, digests = [], perishable = false) {
    const mark = [kind, this.id, this.noteId() ? this.round : 0, ++this.number, ...digests];
    this.send({...message, ...this.login, cluster: mark.join(' ')}, perishable);
    return this.number;
  }

  /** Begins a round: opens the view again, and learns which changes the note contains. */
  open(interrupted = true) {
    this.interrupted ||= interrupted;
    if (this.phase === 'offline') {
      return;
    }
    if (!this.login) {
      this.phase = 'open';
      this.interrupted = false;
      this.outage = false;
      return;
    }
    this.phase = 'opening';
    this.round = this.number + 1;
    this.roundAnswered = false;
    this.unannounced = false;
    this.ticks = 0;
    this.probe = 0;
    const id = this.noteId();
    if (this.view && id) {
      this.known = this.known.size > 0 ? this.known : longTexts(this.edits?.note);
      const known = [...this.known.keys()].join(' ');
      this.transmit({op: this.asked ? this.view.op : 'GET_NOTE', data: {id, known}, msgId: this.asked ? this.view.msgId : undefined}, 'open');
    } else {
      this.transmit(this.view ?? {op: 'PING'}, 'other');
    }
  }

  /** The round has begun. What has no answer by now will get none. */
  opened() {
    for (const request of [...this.requests]) {
      request.late ||= this.interrupted;
      request.outage ||= this.outage;
      if (request.state === 'sent' && request.kind === 'read') {
        request.state = 'new';
      } else if (request.state === 'sent') {
        this.remove(request);
        this.tellUnconfirmed(request);
      }
    }
    this.phase = 'open';
    this.interrupted = false;
    this.outage = false;
    this.asked = false;
    this.former = undefined;
    this.failures = 0;
    this.patience = ANSWER_TICKS;
  }

  /** @param {Request} request */
  tellUnconfirmed(request) {
    this.page.tell(`The server did not confirm ${this.describe(request)}. Check the result before you try again.`);
  }

  /**
   * If the numbers of other pages may have pushed that of this page out of the note, only texts are repeated.
   * @param {Receipt} opening
   */
  checkNumbers({saved, pages = ''}) {
    const former = this.pages;
    this.pages = pages.split(' ');
    if (!saved && this.pages.length >= SAVED_PAGES && !this.pages.some((each) => former.includes(each))) {
      for (const request of this.requests.filter(({kind, state}) => kind === 'change' && state !== 'new')) {
        if (request.since !== undefined && !/^(PATCH|COMMIT)_/.test(request.message.op)) {
          request.refusal = '';
          refuseBehind(request, this.requests);
          this.tellUnconfirmed(request);
        }
      }
    }
  }

  /** There is a new connection. */
  connected() {
    if (this.login && !this.requests.some(({message}) => message.op === 'LIST_NOTES')) {
      this.requests.push({message: {op: 'LIST_NOTES'}, kind: 'read', state: 'new', number: 0, attempts: 0});
    }
    this.disconnected();
    this.phase = 'pausing';
    this.open();
  }

  disconnected() {
    for (const request of this.requests.filter((each) => JSON.stringify([each.message, each.edit]).length < LARGE_CHARS)) {
      request.attempts = 0;
    }
    this.phase = 'offline';
    this.interrupted = true;
    this.outage = true;
    this.announced = undefined;
    this.errors = [];
    this.reason = '';
  }

  /** @param {boolean} transferring whether a long message is on its way, which delays answers */
  tick(transferring) {
    const waits = this.phase !== 'open' || !this.roundAnswered || (this.requests.length > 0 && !this.awaitsCompletion());
    this.ticks = waits && !transferring ? this.ticks + 1 : 0;
    if (this.phase === 'pausing' && this.ticks >= Math.min(MAX_PAUSE_TICKS, this.failures)) {
      this.open();
    } else if (this.phase !== 'offline' && this.ticks >= this.patience) {
      this.patience *= 2;
      this.open();
    }
    if (this.noticed && !this.page.shows(this.noticed)) {
      this.showSchedule('');
    }
    this.edits?.tick();
    this.proceed();
  }

  /** @param {string} sentence about the schedule of the open note; empty if all is well */
  showSchedule(sentence) {
    this.noticed = sentence && (this.noteId() ?? '');
    this.page.state('schedule', sentence);
  }

  /** @param {Message} message */
  fromServer(message) {
    const {op, data} = message;
    dropChecksums(message);
    /* Both interfaces export the note as they have received it. */
    delete (data?.note ?? data)?.info?.clusterReceipts;
    this.patches ||= op === 'COLLABORATIVE_MODE_STATUS';
    if (this.edits && op === 'NOTE_REVISION') {
      this.edits.hidden = true;
    }
    const asking = this.askingEditor(message);
    if (asking) {
      asking.answer = message;
    } else if (op === 'CLUSTER_RECEIPT') {
      this.receive(data);
    } else if (op === 'CLUSTER_REOPEN') {
      this.errors = [];
      this.outage = true;
      this.open();
    } else if (op === 'CLUSTER_PERMISSIONS') {
      this.edits?.redrawLater();
    } else if (op === 'CLUSTER_SCHEDULE') {
      if (data.noteId === this.noteId() && this.page.shows(data.noteId)) {
        this.showSchedule(data.notice);
      }
    } else if (op === 'SESSION_LOGOUT' && data?.lockedOut) {
      this.lockOut = data.info.replace(/\.$/, '');
      this.page.state('login', data.info);
      this.page.show(message);
    } else if (op === 'NOTICE' && data.lasting) {
      this.page.tell(data.notice);
    } else if (op === 'ERROR_INFO' || op === 'AUTH_INFO') {
      this.errors.push(message);
      if (this.roundAnswered && !this.requests.some(({kind, state}) => kind === 'change' && state === 'sent')) {
        this.showErrors();
      }
    } else if (op === 'NOTE' && (this.noteId() || this.announced)) {
      this.takeNote(message);
    } else if (op === 'NEW_NOTE' && this.edits) {
      /* The server has turned to that note. The new interface changes its address, but keeps showing the old one. */
      this.fromPage({op: 'GET_NOTE', data: {id: data.note.id}, ...this.login});
      this.page.show(message);
    } else if (!this.noteId() || !PARTS_OF_NOTE.has(op)) {
      this.page.show(message);
    } else if (this.phase !== 'open') {
      if (op === 'PARAGRAPH') {
        this.announced?.overtaking.push(data.paragraph);
        this.edits?.takeStatus(data.paragraph);
      }
    } else if (!this.edits?.fromOwner(message)) {
      this.open();
    }
    this.proceed();
  }

  /** @param {Message} message */
  takeNote(message) {
    const {announced} = this;
    const note = message.data?.note;
    this.announced = undefined;
    if (!note || note.id !== this.noteId()) {
      return;
    }
    if (!announced) {
      /* A large note only names its results. With one that this page lacks, it does not fit. */
      fillIn(note, longTexts(this.edits?.note));
    }
    if (announced?.receipt.number === this.round) {
      if (this.former && this.addUnsent()) {
        return;
      }
      /* The owner repeats the notice after each opening, if it still holds. */
      this.showSchedule('');
      fillIn(note, this.known);
      this.known = new Map();
      this.unannounced = false;
      this.checkNumbers(announced.receipt);
      if (this.edits) {
        this.edits.replace(note, announced.receipt.saved ?? 0, this.asked, message.msgId);
      } else {
        this.edits = new Edits(note, this.page, this.requests);
        this.edits.showWhole(message.msgId);
      }
      this.opened();
      /* A run can end between the reading of the note and its sending. */
      for (const paragraph of announced.overtaking) {
        this.edits.takeStatus(paragraph);
      }
    } else if (!announced && this.phase === 'open' && this.edits?.fits(note)) {
      this.edits.replace(note, undefined, false);
    } else if (!announced) {
      this.unannounced = true;
    }
  }

  /** @param {Receipt} receipt */
  receive(receipt) {
    const {outcome, number} = receipt;
    if (!OUTCOMES.has(outcome)) {
      return;
    }
    const request = this.requests.find((each) => each.number === number && each.state !== 'new');
    this.ticks = 0;
    if (outcome === 'opening') {
      this.announced = {receipt, overtaking: []};
      return;
    }
    if (this.announced?.receipt.number === number) {
      this.announced = undefined;
    }
    const interrupted = outcome === 'again' || outcome === 'failed';
    if (interrupted) {
      this.errors = [];
    }
    if (number === this.round) {
      /* A former owner answers without beginning the round. */
      this.endOpening(receipt, interrupted || (this.phase === 'opening' && this.unannounced));
    } else if (number === this.probe && !interrupted) {
      this.probe = -1;
    } else if (request && (this.phase === 'open' || request.kind !== 'change' || outcome === 'again')) {
      this.endRequest(request, receipt);
    }
    if (interrupted && number > this.round && this.phase === 'open') {
      this.reason = receipt.reason ?? '';
      /* Without a reason, the owner only asks the page to check a change that was slow, or has crossed another. */
      this.outage ||= outcome === 'failed' || this.reason !== '';
      this.phase = 'pausing';
    }
  }

  /**
   * @param {Receipt} receipt
   * @param {boolean} interrupted
   */
  endOpening({outcome, reason = ''}, interrupted) {
    const id = this.noteId();
    this.roundAnswered = true;
    this.failures += Number(outcome === 'failed');
    if (interrupted && (this.edits || this.failures < MAX_ATTEMPTS)) {
      this.reason = reason;
      this.outage = true;
      this.phase = 'pausing';
      return;
    }
    if (interrupted) {
      this.errors.push({op: 'ERROR_INFO', data: {info: reason}});
    }
    if (!this.asked) {
      /* The server repeats its notices for each connection and each opening. */
      this.errors = this.errors.filter(({data}) => !this.lastErrors.includes(data.info) && (!id || this.page.shows(id)));
    }
    if (this.phase === 'opening') {
      if (id || interrupted) {
        const msgId = this.asked ? this.view?.msgId : undefined;
        this.errors = this.errors.map((error) => ({...error, msgId}));
        /* Each of these would be refused with a dialog of its own. */
        this.requests.filter(({kind, message}) => kind === 'read' && id && message.data?.noteId === id).forEach((each) => this.remove(each));
        this.leaveNote(reason || 'The note was removed, or you may not open it any more');
      }
      this.opened();
    }
    this.showErrors();
  }

  /**
   * @param {Request} request
   * @param {Receipt} receipt
   */
  endRequest(request, {outcome, text, reason}) {
    if (outcome === 'again' || outcome === 'stale') {
      request.state = 'new';
      /* A text that does not survive its transmission would be stale for ever. */
      request.attempts -= Number(outcome === 'again' || text !== request.edit?.base);
    } else if (outcome === 'failed') {
      if (request.kind === 'command') {
        this.remove(request);
        this.page.show({op: 'ERROR_INFO', data: {info: reason}});
      }
    } else if (request.kind !== 'change') {
      if (outcome === 'refused') {
        refuseBehind(request, this.requests);
      }
      this.remove(request);
      if (request.answer) {
        this.page.show(request.answer);
      } else if (request.message.op === 'NOTE_RENAME' && (outcome === 'refused' || this.phase === 'open')) {
        /* The page shows what the user has typed, which need not be the name. */
        this.edits?.takeBack(request.message);
      }
    } else if (outcome === 'saved') {
      this.remove(request);
      this.reason = '';
    } else if (outcome === 'done') {
      request.state = 'done';
      request.attempts = 0;
    } else {
      const why = reason || this.errors.at(-1)?.data.info || 'The server has refused it';
      this.errors = request.since === undefined ? [] : this.errors;
      this.abandon([request], why, this.errors.length > 0);
    }
    if (request.kind === 'change' && (outcome === 'done' || outcome === 'stale')) {
      this.edits?.answered(request, text);
    }
    if (request.kind === 'change' && outcome !== 'saved') {
      this.showErrors();
    }
  }

  showErrors() {
    for (const error of this.errors.splice(0)) {
      this.lastErrors = [...this.lastErrors.slice(-15), error.data.info];
      this.page.show(error);
    }
  }

  /** @param {Request} request */
  remove(request) {
    this.requests.splice(this.requests.indexOf(request), 1);
  }

  /** @param {Request} request */
  describe({message: {op}}) {
    return `your request "${op.toLowerCase().replaceAll('_', ' ')}"`;
  }

  /**
   * Gives up requests, and hands their texts to the user.
   * @param {Request[]} requests
   * @param {string} reason
   * @param {boolean} explained whether Zeppelin shows the reason
   */
  abandon(requests, reason, explained = false) {
    const cause = this.lockOut || reason;
    for (const request of requests) {
      const {edit, message, since} = request;
      refuseBehind(request, this.requests);
      this.remove(request);
      const text = edit ? edit.after !== edit.before && edit.after : since === undefined && message.data?.paragraph;
      if (edit) {
        this.edits?.givenUp.set(edit.id, edit.after);
      }
      if (text) {
        this.page.tell(`This text was not saved. ${cause}.`, {id: edit?.id ?? text, text});
      } else if (!explained) {
        this.page.tell(`Zeppelin has not executed ${this.describe(request)}. ${cause}.`);
      }
      this.edits?.takeBack(message);
    }
  }

  /** @param {string} reason */
  leaveNote(reason) {
    this.edits?.addDrafts();
    this.abandon(this.requests.filter(({kind}) => kind === 'change'), reason);
    this.showSchedule('');
    this.view = undefined;
    this.edits = undefined;
    this.former = undefined;
    this.known = new Map();
  }

  /** Nothing is sent in the name of the former login after this. */
  logOut() {
    this.leaveNote('Your login has ended');
    this.lockOut = '';
    this.requests.length = 0;
    this.login = undefined;
    this.round = 0;
    this.roundAnswered = true;
    this.open();
  }

  /**
   * Ends the work of this object. The page talks to the server itself afterwards.
   * @returns {Message[]} what the server needs for that
   */
  handOver() {
    const view = this.view ? [this.view] : [];
    try {
      this.edits?.addDrafts();
    } finally {
      /* The error that ends this script can be one of the editors, and must not hide the texts that wait. */
      this.edits = undefined;
      this.leaveNote('This page must load the note again');
    }
    this.page.tell('This page can no longer keep your changes if a server stops. Reload the page.');
    this.showErrors();
    const open = this.requests.splice(0).filter(({kind, state}) => state === 'new' || kind === 'read');
    return [...view, ...open.map(({message}) => message)].map((message) => ({...message, ...this.login}));
  }
}
