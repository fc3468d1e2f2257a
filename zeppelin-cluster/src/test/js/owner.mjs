/* SPDX-License-Identifier: Apache-2.0 */
/* A model of the server's side: PageTurn, PageLedger, and Zeppelin's handling of a message. */

import assert from 'node:assert/strict';
import {applyPatch, digest, signsIn} from './script.mjs';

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
    /** The pages that no other has overtaken in their round. */
    this.current = [];
    this.runs = [];
    /** The executed changes whose effect this model does not have. */
    this.others = [];
    /** In personalised mode, by user and id. */
    this.copies = {};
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

  /** @param {Connection} connection */
  leave(connection) {
    this.viewers.delete(connection);
    this.broadcast('COLLABORATIVE_MODE_STATUS', {status: this.viewers.size > 1});
  }

  copyOf(paragraph, user) {
    return this.note.config?.personalizedMode === 'true'
      ? this.copies[`${user} ${paragraph.id}`] ??= structuredClone(paragraph)
      : paragraph;
  }

  noteOf(user) {
    return {...this.note, paragraphs: this.note.paragraphs.map((each) => this.copyOf(each, user))};
  }

  execute(paragraph, data) {
    if (signsIn(data.paragraph, paragraph.config?.clusterConflict)) {
      paragraph.results = 'two versions';
    } else {
      paragraph.results = data.paragraph;
      paragraph.dateFinished = this.runs.push(data);
    }
  }

  /**
   * @param {Connection} connection
   * @param {{op: string, data: any, ticket: string, cluster: string, clusterSeen?: string}} message
   */
  handle(connection, {op, data, ticket, cluster, clusterSeen, msgId}) {
    const [kind, page, ...rest] = cluster.split(' ');
    const [round, number] = rest.map(Number);
    const send = (name, content, id) => connection.down.push(JSON.stringify({op: name, data: content, msgId: id}));
    const tell = (outcome, details) => send('CLUSTER_RECEIPT', {outcome, number, ...details});
    const last = this.numbers[page] ?? 0;
    if (!this.majority) {
      return tell('again', {reason: 'No majority'});
    }
    if (kind === 'other') {
      if (op === 'NOTE_RENAME') {
        this.broadcast('NOTE', {note: Object.assign(this.note, {name: data.name})});
      }
      if (op === 'EDITOR_SETTING') {
        send(op, {paragraphId: data.paragraphId, editor: {language: data.paragraphText.slice(1) || 'text'}});
      } else {
        send(`ANSWER_${op}`, {});
      }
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
      this.current.push(page);
      if (page in this.numbers && this.disk !== JSON.stringify([this.note, this.numbers]) && !this.save()) {
        return tell('failed', {reason: 'No disk'});
      }
      tell('opening', {saved: last, pages: Object.entries(this.numbers).map((each) => each.join(':')).join(' ')});
      connection.user = ticket;
      this.viewers.add(connection);
      this.broadcast('COLLABORATIVE_MODE_STATUS', {status: this.viewers.size > 1});
      const paragraphs = this.noteOf(ticket).paragraphs.map((each) =>
        data.known?.split(' ').includes(digest(each.text)) ? {...each, text: {clusterKnown: digest(each.text)}} : each);
      send('NOTE', {note: {...this.note, paragraphs}}, msgId);
      return tell('done');
    }
    const paragraph = this.note.paragraphs.find(({id}) => id === data.id);
    const late = clusterSeen === 'late';
    const own = this.note.config?.personalizedMode === 'true' ? this.copies[`${ticket} ${data.id}`] : paragraph;
    const named = (kind, values = {}) => Object.entries(values).map(([name, value]) => [`${kind}.${name}`, value]);
    const present = [[own?.title ?? ''], ...named('params', own?.settings?.params), ...named('config', own?.config)]
      .map((each) => each.map(String).map(digest).join('=')).concat(`text:${digest(own?.text ?? '')}`);
    const parts = clusterSeen?.split(' ');
    const isNamed = (each) => parts.some((part) => part.startsWith(each.match(/^.*[=:]|/)[0]));
    if (late ? op !== 'PATCH_PARAGRAPH' && !this.current.includes(page)
      : paragraph && own && parts && present.some((each) => isNamed(each) && !parts.includes(each))) {
      return tell('again');
    }
    this.current = this.current.filter((each) => each === page || (!late && op === 'PATCH_PARAGRAPH'));
    if (paragraph && rest[2] && rest[2] !== digest(paragraph.text)) {
      return tell('stale', {text: paragraph.text});
    }
    if (data.id && data.id !== this.note.id && !paragraph && op !== 'PATCH_PARAGRAPH') {
      send('ERROR_INFO', {info: 'No such paragraph'});
      return tell('refused');
    }
    const finish = this.change(op, data, paragraph, connection);
    assert.ok(!paragraph || !rest[3] || rest[3] === digest(paragraph.text), 'the digest afterwards');
    this.numbers[page] = number;
    if (op !== 'PATCH_PARAGRAPH' && !this.save()) {
      this.numbers[page] = op === 'RUN_PARAGRAPH' ? last : number;
      send('ERROR_INFO', {info: 'No disk'});
      return tell(op === 'RUN_PARAGRAPH' ? 'again' : 'failed', {reason: 'No disk'});
    }
    if (op === 'RUN_PARAGRAPH') {
      this.execute(paragraph, data);
    }
    finish(op === 'COMMIT_PARAGRAPH' ? msgId : undefined);
    tell('done');
    return op === 'PATCH_PARAGRAPH' || op === 'RUN_PARAGRAPH' ? this.unsaved.push(tell) : tell('saved');
  }

  /**
   * Changes the note in memory.
   * @param {string} op
   * @param {any} data
   * @param {any} paragraph
   * @param {Connection} author
   * @returns {(msgId?: number) => void} what Zeppelin does after a successful save
   */
  change(op, data, paragraph, author) {
    const {paragraphs} = this.note;
    const {id, index, patch} = data;
    switch (op) {
      case 'PATCH_PARAGRAPH':
        if (!paragraph) {
          return () => {};
        }
        paragraph.text = applyPatch(paragraph.text, patch) ?? paragraph.text;
        return () => this.broadcast(op, {paragraphId: id, patch}, author);
      case 'INSERT_PARAGRAPH':
      case 'COPY_PARAGRAPH':
        paragraphs.splice(index, 0, {id: this.note.id + ++this.ids, text: data.paragraph ?? '', label: data.label,
          title: data.title, settings: {params: data.params}});
        return () => this.broadcast('PARAGRAPH_ADDED', {paragraph: paragraphs[index] ?? paragraphs.at(-1), index});
      case 'PARAGRAPH_REMOVE':
        paragraphs.splice(paragraphs.indexOf(paragraph), 1);
        return () => this.broadcast('PARAGRAPH_REMOVED', {id});
      case 'MOVE_PARAGRAPH':
        paragraphs.splice(index, 0, ...paragraphs.splice(paragraphs.indexOf(paragraph), 1));
        return () => this.broadcast('PARAGRAPH_MOVED', {id, index});
      case 'NOTE_UPDATE':
        Object.assign(this.note, {name: data.name, config: data.config});
        return () => this.broadcast('NOTE_UPDATED', {name: data.name, config: data.config});
      case 'SAVE_NOTE_FORMS':
        this.note.noteParams = data.noteParams;
        return () => this.broadcast(op, {formsData: {params: data.noteParams}});
      case 'COMMIT_PARAGRAPH':
      case 'RUN_PARAGRAPH':
        for (const each of [paragraph, this.copyOf(paragraph, author.user)]) {
          const config = {...each.config, ...data.config};
          Object.assign(each, {text: data.paragraph, title: data.title, config, settings: {params: data.params}});
        }
        return (msgId) => this.viewers.forEach(({down, user}) =>
          down.push(JSON.stringify({op: 'PARAGRAPH', msgId, data: {paragraph: this.copyOf(paragraph, user)}})));
      case 'RUN_ALL_PARAGRAPHS':
        /* ZeppelinRun.savePage, which tells no page. The run has not reached a paragraph yet. */
        for (const sent of JSON.parse(data.paragraphs)) {
          const shared = paragraphs.find((each) => each.id === sent.id);
          for (const each of shared ? [this.copyOf(shared, author.user), shared] : []) {
            Object.assign(each, {title: sent.title, config: {...each.config, ...sent.config}, settings: {params: sent.params}});
          }
        }
        return () => this.others.push({op, data});
      default:
        return () => this.others.push({op, data});
    }
  }
}
