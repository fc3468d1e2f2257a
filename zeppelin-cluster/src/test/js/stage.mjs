/* SPDX-License-Identifier: Apache-2.0 */
/* Plays trial.mjs with the models of page and owner. */

import assert from 'node:assert/strict';
import {Tab, World} from './tab.mjs';

const plainly = ({id, title, text, settings}) => ({id, title: title ?? '', text, value: settings?.params?.value});

export class ModelStage {
  /** @param {boolean} plain the pages have no script */
  constructor(plain) {
    this.plain = plain;
  }

  open(paragraphs, {second, personal}) {
    this.world = Object.assign(new World(0), {plain: this.plain});
    this.owner = this.world.owner;
    Object.assign(this.owner.note, {name: 'note', config: {personalizedMode: String(personal)}});
    this.owner.note.paragraphs = paragraphs.map(({title, text, value, hidden}, i) =>
      ({id: `p${i}`, title, text, config: {editorHide: hidden}, settings: {params: {value}}}));
    this.owner.save();
    this.join('a', 'ann');
    if (second) {
      this.join('b', second);
    }
  }

  join(page, user) {
    this[page] = new Tab(page, this.world, user);
    this.world.tabs.push(this[page]);
    this.settle();
  }

  act(page, {kind, id, text, inside}) {
    const tab = this[page];
    if (kind !== 'typeOn' && (id !== tab.focus || ['title', 'form', 'rename', 'remove', 'leave'].includes(kind))) {
      tab.blur();
      tab.focus = id;
    }
    const editor = tab.editor(tab.focus);
    const index = tab.editors.indexOf(editor);
    const type = (keys) => {
      editor.history.push(editor.text);
      let at = inside ? editor.text.split('\n', 2).join('\n').length : editor.text.length;
      for (const key of editor.config?.editorHide ? [] : keys) {
        const start = key === '\b' ? editor.text.slice(0, at - 1) : editor.text.slice(0, at) + key;
        tab.type(editor.id, start + editor.text.slice(at));
        at = start.length;
      }
    };
    const move = (to) => tab.editors[to] && tab.send('MOVE_PARAGRAPH', {id, index: to});
    const fill = () => Object.assign(editor, {settings: {params: {value: text}}});
    ({
      type: () => type(text),
      typeOn: () => type(text),
      paste: () => type([text]),
      undo: () => tab.type(id, editor.history.pop() ?? editor.text),
      open: () => Object.assign(editor.config, {editorHide: false}),
      title: () => tab.commit(Object.assign(editor, {title: text})),
      fill,
      form: () => tab.run(fill().id),
      run: () => tab.run(id),
      cancel: () => tab.send('CANCEL_PARAGRAPH', {id}),
      insert: () => tab.send('INSERT_PARAGRAPH', {index: index + 1}),
      up: () => move(index - 1),
      down: () => move(index + 1),
      remove: () => tab.send('PARAGRAPH_REMOVE', {id}),
      rename: () => tab.send('NOTE_RENAME', {id: 'n', name: text}),
      leave() {},
      close: () => this.cut(page, 'closed'),
    })[kind]();
  }

  rest({kind, id, text, at}) {
    const {owner} = this;
    const paragraph = owner.note.paragraphs.find((each) => each.id === id);
    if (kind === 'run') {
      owner.execute(paragraph, {paragraph: paragraph.text});
    } else if (kind === 'set') {
      owner.broadcast('PARAGRAPH', {paragraph: Object.assign(paragraph, {text})});
    } else {
      owner.change(kind === 'insert' ? 'COPY_PARAGRAPH' : 'PARAGRAPH_REMOVE', {index: at, paragraph: text}, paragraph);
      owner.broadcast('NOTE', {note: owner.note});
    }
    owner.save();
  }

  cut(page, how) {
    const {connection, exchange} = this[page];
    connection.fault = how;
    if (how === 'closed') {
      this.owner.leave(connection);
      exchange.disconnected();
    }
  }

  /** The waits let two pages return at one moment, so that their requests cross. */
  async mend(page) {
    const {connection} = this[page];
    this.settle();
    await Promise.resolve();
    if (connection.fault === 'slow') {
      connection.fault = undefined;
    } else {
      this.owner.leave(connection);
      this[page].connect();
    }
    await Promise.resolve();
    this.settle();
  }

  settle() {
    do {
      this.world.pass(1);
    } while (this.world.tabs.some(({exchange}) => exchange.phase === 'pausing'));
  }

  until(check) {
    return check();
  }

  saved(user) {
    const {name, paragraphs} = user ? this.owner.noteOf(user) : this.owner.note;
    return {name, paragraphs: paragraphs.map(plainly)};
  }

  view(page) {
    return {name: this[page].name, paragraphs: this[page].editors.map(plainly)};
  }

  /** Reads and closes them. */
  notices(page) {
    const {told, handedBack, closers, shown} = this[page];
    assert.ok(!shown.includes('ERROR_INFO'), 'an error of Zeppelin');
    closers.splice(0).forEach((closed) => closed?.());
    return told.splice(0).map((sentence) => `${sentence} ${handedBack.shift() ?? ''}`).join('\n');
  }

  status(page) {
    return this[page].exchange.advice();
  }

  result(id) {
    return this.owner.note.paragraphs.find((each) => each.id === id).results ?? '';
  }

  recorder() {
    return 'record ';
  }

  recorded() {
    return this.owner.runs.map(({paragraph}) => paragraph.split(' ')[1]);
  }
}
