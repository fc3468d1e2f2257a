/* SPDX-License-Identifier: Apache-2.0 */
/* Models of Zeppelin's page and of the network, around the real Exchange. */

import assert from 'node:assert/strict';
import {Owner} from './owner.mjs';
import {applyPatch, Exchange, makePatch} from './script.mjs';

/** @typedef {{up: string[], down: string[], owner: Owner}} Connection */

class Tab {
  /**
   * @param {string} name
   * @param {World} world
   */
  constructor(name, world) {
    this.world = world;
    this.ticket = name;
    /** @type {{id: string, text: string, sent: string, used?: boolean}[]} */
    this.editors = [];
    this.shown = [];
    this.told = [];
    this.handedBack = [];
    this.afterStep = [];
    this.exchange = new Exchange(name, {
      show: (message) => this.show(message),
      editor: (id) => this.editor(id) && {
        used: Boolean(this.editor(id).used),
        read: () => this.editor(id).text,
        write: (text) => {
          this.editor(id).text = text;
          this.afterStep.push(() => this.changed(id));
        },
      },
      shows: () => true,
      keepFocus() {},
      tell: (sentence, unsaved) => {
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
  show({op, data}) {
    const loaded = ({id, text}) => ({id, text, sent: text});
    const editor = this.editor(data.paragraph?.id ?? data.paragraphId ?? data.id);
    if (op === 'COLLABORATIVE_MODE_STATUS') {
      this.patches = data.status;
      return;
    }
    this.shown.push(op);
    if (op === 'NOTE' || op === 'NOTE_REVISION') {
      this.noteId = data.note.id;
      this.editors = data.note.paragraphs.map(loaded);
    } else if (op === 'PARAGRAPH_ADDED') {
      this.editors.splice(data.index, 0, loaded(data.paragraph));
    } else if (op === 'PARAGRAPH_REMOVED' || op === 'PARAGRAPH_MOVED') {
      this.editors = this.editors.filter((each) => each !== editor);
      this.editors.splice(data.index, 0, ...op === 'PARAGRAPH_MOVED' ? [editor] : []);
    } else if (editor) {
      const text = op === 'PARAGRAPH' ? data.paragraph.text : applyPatch(editor.text, data.patch);
      if (text !== editor.text) {
        assert.ok(!editor.used, 'Zeppelin replaces the text under the cursor');
        Object.assign(editor, {text, sent: text});
      }
    }
  }

  /**
   * @param {string} op
   * @param {object} [data]
   */
  send(op, data) {
    this.exchange.fromPage({op, data, ticket: this.ticket});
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
      editor.sent = editor.text;
      this.send('COMMIT_PARAGRAPH', {id: editor.id, noteId: this.noteId, paragraph: editor.text});
    }
  }

  /**
   * @param {string} id
   * @param {number} [label]
   */
  run(id, label) {
    const editor = this.editor(id);
    editor.sent = editor.text;
    this.send('RUN_PARAGRAPH', {id, paragraph: editor.text, started: editor.text, label});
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
    for (let i = 0; this.tabs.some(({connection: {up, down}}) => up.length + down.length > 0); i++) {
      assert.ok(i < 500, 'endless exchange of messages');
      for (const tab of this.tabs) {
        this.serve(tab.connection);
        tab.receive();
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
