/* SPDX-License-Identifier: Apache-2.0 */
/* A model of the server's side: PageTurns, PageLedger, PageRun, and Zeppelin's handling of a message. */

import assert from 'node:assert/strict';
import {applyPatch, digest} from './script.mjs';

/** @import {Connection} from './tab.mjs' */

/** The successive owners of one note, and its storage. */
export class Owner {
  /**
   * @param {string} id
   * @param {string} text of both paragraphs
   */
  constructor(id, text) {
    this.note = {id, paragraphs: [1, 2].map((n) => ({id: id + n, text}))};
    this.numbers = {};
    this.rounds = {};
    /** @type {Set<Connection>} */
    this.viewers = new Set();
    this.unsaved = [];
    this.runs = [];
    this.process = 1;
    /** Somebody else queues each paragraph first. */
    this.overtaken = false;
    /** The ids of the runs that processes have accepted. */
    this.accepted = new Set();
    /** The runs that have ended with an error, because their witness is gone. */
    this.doubted = [];
    this.ids = 2;
    this.majority = true;
    this.diskWorks = true;
    /** @type {Record<string, 'read' | 'none'>} by ticket; all others may write */
    this.rights = {};
    this.save();
  }

  save() {
    if (!this.diskWorks || !this.majority) {
      return false;
    }
    this.disk = JSON.stringify([this.note, this.numbers]);
    this.unsaved.splice(0).forEach((tell) => tell('saved'));
    return true;
  }

  /** Another server reads the note from the storage. */
  crash() {
    [this.note, this.numbers] = JSON.parse(this.disk);
    this.rounds = {};
    this.unsaved = [];
    this.broadcast('CLUSTER_REOPEN');
    this.viewers.clear();
  }

  /**
   * @param {string} op
   * @param {object} [data]
   * @param {Connection} [except]
   */
  broadcast(op, data, except) {
    [...this.viewers].filter((each) => each !== except).forEach((each) => each.down.push(JSON.stringify({op, data})));
  }

  /**
   * @param {Connection} connection
   * @param {{op: string, data: any, ticket: string, cluster: string, clusterRun?: string}} message
   */
  handle(connection, {op, data, ticket, cluster, clusterRun}) {
    const [kind, page, ...rest] = cluster.split(' ');
    const [round, number] = rest.map(Number);
    const send = (name, content) => connection.down.push(JSON.stringify({op: name, data: content}));
    const tell = (outcome, details) => send('CLUSTER_RECEIPT', {outcome, number, ...details});
    const last = this.numbers[page] ?? 0;
    if (!this.majority) {
      return tell('again', {reason: 'No majority'});
    }
    if (kind === 'other') {
      send(`ANSWER_${op}`, {});
      return tell('done');
    }
    if (this.rights[ticket] === 'none' || (this.rights[ticket] && kind === 'change')) {
      send('AUTH_INFO', {info: 'No right'});
      return tell('refused', {reason: 'No right'});
    }
    if (kind === 'open' ? round < this.rounds[page] : round !== this.rounds[page] || number <= last) {
      return tell('again');
    }
    if (kind === 'open') {
      this.rounds[page] = round;
      if (page in this.numbers && this.disk !== JSON.stringify([this.note, this.numbers]) && !this.save()) {
        return tell('failed', {reason: 'No disk'});
      }
      tell('opening', {saved: last});
      this.viewers.add(connection);
      this.broadcast('COLLABORATIVE_MODE_STATUS', {status: this.viewers.size > 1});
      const paragraphs = this.note.paragraphs.map((each) =>
        data.known.split(' ').includes(digest(each.text)) ? {...each, text: {clusterKnown: digest(each.text)}} : each);
      send('NOTE', {note: {...this.note, paragraphs}});
      return tell('done');
    }
    const paragraph = this.note.paragraphs.find(({id}) => id === data.id);
    if (paragraph && rest[2] && rest[2] !== digest(paragraph.text)) {
      return tell('stale', {text: paragraph.text});
    }
    if (data.id && !paragraph && op !== 'PATCH_PARAGRAPH') {
      send('ERROR_INFO', {info: 'No such paragraph'});
      return tell('refused');
    }
    const finish = this.change(op, data, paragraph, connection);
    assert.ok(!paragraph || !rest[3] || rest[3] === digest(paragraph.text), 'the digest afterwards');
    this.numbers[page] = number;
    const [first, witness] = clusterRun?.split(/[:,]/) ?? [];
    const witnessed = witness === String(this.process);
    if (op !== 'PATCH_PARAGRAPH' && !witnessed && !this.save()) {
      this.numbers[page] = op === 'RUN_PARAGRAPH' ? last : number;
      send('ERROR_INFO', {info: 'No disk'});
      return tell(op === 'RUN_PARAGRAPH' ? 'again' : 'failed', {reason: 'No disk'});
    }
    if (op === 'RUN_PARAGRAPH' && witnessed && this.overtaken) {
      tell('skipped');
    } else if (op === 'RUN_PARAGRAPH') {
      paragraph.dateStarted = `${page} ${number}`;
      if (!witnessed) {
        tell('witness', {text: String(this.process)});
        (witness && Number(first) !== number ? this.doubted : this.runs).push(data);
      } else if (!this.accepted.has(`${witness} ${page} ${first}`)) {
        this.accepted.add(`${witness} ${page} ${first}`);
        this.runs.push(data);
      }
    }
    finish();
    tell('done');
    return op === 'PATCH_PARAGRAPH' || op === 'RUN_PARAGRAPH' ? this.unsaved.push(tell) : tell('saved');
  }

  /**
   * Changes the note in memory.
   * @param {string} op
   * @param {any} data
   * @param {any} paragraph
   * @param {Connection} author
   * @returns {() => void} what Zeppelin does after a successful save
   */
  change(op, data, paragraph, author) {
    const {paragraphs} = this.note;
    const {id, index, patch} = data;
    switch (op) {
      case 'PATCH_PARAGRAPH':
        if (!paragraph) {
          return () => {};
        }
        paragraph.text = applyPatch(paragraph.text, patch);
        return () => this.broadcast(op, {paragraphId: id, patch}, author);
      case 'INSERT_PARAGRAPH':
      case 'COPY_PARAGRAPH':
        paragraphs.splice(index, 0, {id: this.note.id + ++this.ids, text: data.paragraph ?? '', label: data.label});
        return () => this.broadcast('PARAGRAPH_ADDED', {paragraph: paragraphs[index] ?? paragraphs.at(-1), index});
      case 'PARAGRAPH_REMOVE':
        paragraphs.splice(paragraphs.indexOf(paragraph), 1);
        return () => this.broadcast('PARAGRAPH_REMOVED', {id});
      default:
        paragraph.text = data.paragraph;
        return () => this.broadcast('PARAGRAPH', {paragraph});
    }
  }
}
