/* SPDX-License-Identifier: Apache-2.0 */
/* Models of Zeppelin's page and of the network, around the real Exchange. */

import assert from 'node:assert/strict';
import test from 'node:test';
import {Owner} from './owner.mjs';
import {applyPatch, Exchange, makePatch} from './script.mjs';

/** @typedef {{up: string[], down: string[], owner: Owner, user?: string, fault?: string}} Connection */

/** In place of the script: passes each message on, with only the mark that the model of the owner needs. */
class Direct {
  constructor(id, page, send) {
    Object.assign(this, {id, page, send, number: 0});
  }

  connected() {}

  tick() {}

  fromPage(message) {
    const kind = {GET_NOTE: 'open', NOTE_RENAME: 'other'}[message.op] ?? 'change';
    this.send({...message, cluster: `${kind} ${this.id} 1 ${++this.number}`});
  }

  fromServer(message) {
    this.page.show(message);
  }
}

export class Tab {
  /**
   * @param {string} name
   * @param {World} world
   */
  constructor(name, world, user = name) {
    this.world = world;
    this.ticket = user;
    /** @type {{id: string, text: string, sent: string, used?: boolean}[]} */
    this.editors = [];
    this.shown = [];
    this.told = [];
    this.handedBack = [];
    this.closers = [];
    this.messages = 0;
    /** As the interfaces do up to Zeppelin 0.12.1. */
    this.filtersEchoes = false;
    this.focusKept = 0;
    this.markedAsSent = [];
    this.typedAt = {};
    this.afterStep = [];
    this.states = {};
    this.exchange = new (world.plain ? Direct : Exchange)(name, {
      show: (message) => this.show(structuredClone(message)),
      editor: (id) => world.unknownEditors ? undefined : this.editor(id) && {
        used: Boolean(this.editor(id).used),
        read: () => this.editor(id).text,
        write: (text) => {
          Object.assign(this.editor(id), {text, history: []});
          this.afterStep.push(() => this.changed(id));
        },
      },
      inUse: () => this.inUse,
      shows: () => true,
      keepFocus: () => this.focusKept++,
      markAsSent: (id) => this.markedAsSent.push(id),
      typedAt: (id) => this.typedAt[id ?? 'anywhere'] ?? 0,
      state: (subject, sentence) => this.states[subject] = sentence,
      tell: (sentence, unsaved, closed) => {
        this.closers.push(closed);
        this.told.push(sentence);
        this.handedBack.push(unsaved?.text);
      },
    }, (message) => this.connection.up.push(JSON.stringify(message)), () => world.now);
    this.connect();
    this.send('GET_NOTE', {id: 'n'});
  }

  /** The former connection loses its answers. Its requests can still arrive. */
  connect() {
    /** @type {Connection} */
    this.connection = {up: [], down: [], owner: this.world.owner};
    this.world.connections.push(this.connection);
    this.exchange.connected();
  }

  /** @param {string} id */
  editor(id) {
    return this.editors.find((each) => each.id === id);
  }

  /** @param {{op: string, data: any}} message */
  show({op, data, msgId}) {
    if (this.filtersEchoes && op === 'PARAGRAPH' && msgId < this.messages) {
      return;
    }
    const loaded = (paragraph) => ({...paragraph, sent: paragraph.text, history: []});
    const editor = this.editor(data.paragraph?.id ?? data.paragraphId ?? data.id);
    if (op === 'COLLABORATIVE_MODE_STATUS') {
      this.patches = data.status;
      return;
    }
    this.shown.push(op);
    if (op === 'NOTE' || op === 'NOTE_REVISION') {
      this.noteId = data.note.id;
      this.editors = data.note.paragraphs.map(loaded);
      this.name = data.note.name;
      this.focus = this.editors[0]?.id;
    } else if (op === 'NOTE_UPDATED') {
      this.name = data.name;
    } else if (op === 'PARAGRAPH_ADDED') {
      this.editors.splice(data.index, 0, loaded(data.paragraph));
    } else if (op === 'PARAGRAPH_REMOVED' || op === 'PARAGRAPH_MOVED') {
      this.editors = this.editors.filter((each) => each !== editor);
      this.editors.splice(data.index, 0, ...op === 'PARAGRAPH_MOVED' ? [editor] : []);
    } else if (editor) {
      const text = op === 'PARAGRAPH' ? data.paragraph.text : applyPatch(editor.text, data.patch);
      if (text !== editor.text) {
        assert.ok(!editor.used || this.world.plain || this.world.unknownEditors, 'Zeppelin replaces the text under the cursor');
        Object.assign(editor, {text, sent: text, history: []});
      }
      const {title, config, settings} = data.paragraph ?? editor;
      Object.assign(editor, {title, config, settings});
    }
  }

  /**
   * @param {string} op
   * @param {object} [data]
   */
  send(op, data) {
    this.exchange.fromPage({op, data, ticket: this.ticket, msgId: ++this.messages});
  }

  /**
   * @param {string} id
   * @param {string} text all of it
   */
  type(id, text) {
    Object.assign(this.editor(id), {text, used: true});
    this.changed(id);
  }

  /** @param {string} id */
  changed(id) {
    const editor = this.editor(id);
    if (this.patches && editor && editor.text !== editor.sent) {
      this.send('PATCH_PARAGRAPH', {id, noteId: this.noteId, patch: makePatch(editor.sent, editor.text)});
      editor.sent = editor.text;
    }
  }

  blur() {
    for (const editor of this.editors.filter(({text, sent}) => text !== sent)) {
      this.commit(editor);
    }
  }

  commit(editor, op = 'COMMIT_PARAGRAPH', more = {noteId: this.noteId}) {
    const {id, text, title, config, settings} = editor;
    editor.sent = text;
    this.send(op, structuredClone({id, paragraph: text, title, config, params: settings?.params, ...more}));
  }

  /**
   * @param {string} id
   * @param {number} [label]
   */
  run(id, label) {
    const editor = this.editor(id);
    this.commit(editor, 'RUN_PARAGRAPH', {started: editor.text, label});
  }

  receive(count = Infinity) {
    for (const text of this.connection.down.splice(0, count)) {
      this.exchange.fromServer(JSON.parse(text));
      this.afterStep.splice(0).forEach((step) => step());
    }
  }
}

/** The notes "n" and "m". All tabs begin on "n", which has the paragraphs "n1" and "n2". */
export class World {
  constructor(tabs = 1, text = 'x') {
    this.now = 0;
    this.owner = new Owner('n', text);
    this.other = new Owner('m', text);
    /** @type {Connection[]} */
    this.connections = [];
    this.tabs = Array.from({length: tabs}, (_, i) => new Tab(`tab${i}`, this));
    this.settle();
    this.tabs.forEach((tab) => tab.shown.splice(0));
  }

  /** @param {Connection} connection */
  serve(connection, count = Infinity) {
    for (const message of connection.up.splice(0, count).map((text) => JSON.parse(text))) {
      if (message.op === 'GET_NOTE') {
        const owner = message.data.id === 'n' ? this.owner : this.other;
        if (owner !== connection.owner) {
          connection.owner.viewers.delete(connection);
        }
        connection.owner = owner;
      }
      connection.owner.handle(connection, message);
    }
  }

  /** Delivers all messages, while no time passes. */
  deliver() {
    const sends = ({connection: {up, fault}}) => up.length > 0 && (!fault || fault === 'deaf');
    const hears = ({connection: {down, fault}}) => down.length > 0 && !fault;
    for (let i = 0; this.tabs.some((tab) => sends(tab) || hears(tab)); i++) {
      assert.ok(i < 500, 'endless exchange of messages');
      for (const tab of this.tabs) {
        this.serve(tab.connection, sends(tab) ? Infinity : 0);
        tab.receive(hears(tab) ? Infinity : 0);
      }
    }
  }

  /** @param {number} ticks */
  pass(ticks) {
    for (let i = 0; i < ticks; i++) {
      this.now += 250;
      this.tabs.forEach((tab) => tab.exchange.tick(false));
      this.deliver();
      this.owner.save();
      this.other.save();
      this.deliver();
    }
  }

  /** Ends all faults, and waits until no tab has a request. */
  settle() {
    Object.assign(this.owner, {majority: true, diskWorks: true});
    let ticks = 0;
    do {
      assert.ok(ticks++ < 400, 'a queue is stuck');
      this.pass(1);
    } while (this.tabs.some(({exchange}) => exchange.phase !== 'open' || exchange.requests.length > 0));
  }

  /** @returns {string[]} the saved texts of "n" */
  texts() {
    return JSON.parse(this.owner.disk)[0].paragraphs.map(({text}) => text);
  }
}

/**
 * @param {string} name
 * @param {(world: World, ...tabs: any[]) => void} body gets as many tabs as it has parameters for
 */
export function scenario(name, body) {
  test(name, () => {
    const world = new World(body.length - 1);
    body(world, ...world.tabs);
  });
}
