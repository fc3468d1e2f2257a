/* SPDX-License-Identifier: Apache-2.0 */
/* Plays trial.mjs with two real browsers and the REST API. */

import assert from 'node:assert/strict';
import {randomUUID} from 'node:crypto';
import {readFileSync} from 'node:fs';
import {resolve} from 'node:path';
import {PASSWORDS, Seat, until} from './seat.mjs';

function imported({title, text, value, hidden}) {
  const form = {type: 'TextBox', name: 'value', displayName: 'value', defaultValue: '0', hidden: false};
  return {
    id: `p${randomUUID().slice(0, 8)}`,
    title,
    text,
    status: 'READY',
    config: {title: true, runOnSelectionChange: false, editorHide: hidden, editorSetting: {editOnDblClick: hidden}},
    settings: {params: {value}, forms: value ? {value: form} : {}},
  };
}

export class BrowserStage {
  a = new Seat();
  b = new Seat();
  cookies = {};
  notes = 0;
  until = until;

  /** @param {string[]} urls of the servers */
  async start(urls, program, classic) {
    this.urls = urls;
    for (const [userName, password] of Object.entries(PASSWORDS)) {
      const {headers} = await fetch(`${urls[0]}/api/login`, {method: 'POST', body: new URLSearchParams({userName, password})});
      const cookies = new Map(headers.getSetCookie().map((each) => [each.split('=')[0], each.split(';')[0]]));
      this.cookies[userName] = [...cookies.values()].join('; ');
    }
    await this.a.start(urls[0], program, classic);
    await this.b.start(urls.at(-1), program, classic);
  }

  stop() {
    return Promise.all([this.a, this.b].map(({browser}) => browser?.close()));
  }

  kill() {
    [this.a, this.b].forEach(({browser}) => browser?.process().kill('SIGKILL'));
  }

  /** The servers take turns as owners. */
  async call(method, path, body, user = 'ann') {
    const answer = await fetch(`${this.urls[this.notes % this.urls.length]}/api/notebook/${path}`,
      {method, body: JSON.stringify(body), headers: {'cookie': this.cookies[user], 'content-type': 'application/json'}});
    const text = await answer.text();
    assert.ok(answer.ok, `${method} ${path}: ${text}`);
    return JSON.parse(text).body;
  }

  seats() {
    return [this.a, this.b].filter(({open}) => open);
  }

  async open(paragraphs, {second, personal}) {
    await Promise.all(this.seats().map((seat) => seat.close()));
    /* The former note stays: with it, a plain server would end the interpreters of all others. */
    this.notes++;
    this.id = await this.call('POST', 'import', {name: `trial/${randomUUID()}/note`, paragraphs: paragraphs.map(imported)});
    const both = Object.keys(PASSWORDS);
    await this.call('PUT', `${this.id}/permissions`, {owners: both, writers: both, runners: both, readers: both});
    await Promise.all([this.a.show(this.id, 'ann'), second && this.b.show(this.id, second)]);
    await this.settle();
    if (personal) {
      await this.a.insist('click', 'personalise');
      await this.a.confirm();
      await this.settle();
      assert.equal((await this.call('GET', this.id)).config.personalizedMode, 'true');
    }
  }

  /** Returns the last messages of the pages, and leaves the note. */
  async giveUp() {
    const lines = [];
    for (const seat of [this.a, this.b]) {
      lines.push(seat === this.a ? 'page a' : 'page b', ...await seat.ask('log', 25).catch((error) => [error.message]));
      seat.relay.set();
      await seat.close().catch(() => {});
      /* The next part loads the interface again. A dialog would stay open. */
      delete seat.user;
    }
    return lines;
  }

  async join(page, user) {
    await this[page].show(this.id, user);
    await this.settle();
  }

  act(page, action) {
    return this[page].act(action);
  }

  rest({kind, id, text, at}) {
    return this.call(...{
      set: ['PUT', `${this.id}/paragraph/${id}`, {text}],
      insert: ['POST', `${this.id}/paragraph`, {text, index: at}],
      remove: ['DELETE', `${this.id}/paragraph/${id}`],
      run: ['POST', `job/${this.id}/${id}`],
    }[kind]);
  }

  cut(page, how) {
    this[page].relay.set(how);
  }

  mend(page) {
    this[page].relay.set();
    return this.settle();
  }

  /** Waits until the connected pages send and receive nothing more. */
  async settle() {
    const seats = () => this.seats().filter(({relay}) => !relay.fault);
    this.settling ??= until(async () =>
      assert.ok((await Promise.all(seats().map((seat) => seat.ask('isQuiet')))).every(Boolean), 'quiet pages'));
    await this.settling.finally(() => delete this.settling);
  }

  /** Without a user: the shared note, as it is exported. */
  async saved(user) {
    const note = user ? await this.call('GET', this.id, undefined, user) : JSON.parse(await this.call('GET', `export/${this.id}`));
    const paragraphs = note.paragraphs.map(({id, title = '', text = '', settings}) => ({id, title, text, value: settings.params.value}));
    return {name: note.name, paragraphs};
  }

  view(page) {
    return this[page].ask('view');
  }

  async notices(page) {
    assert.doesNotMatch((await this[page].ask('log', 10000)).join('\n'), /ASIDE/);
    assert.ok(!await this[page].ask('has', 'dialog'), 'an open dialog');
    return this[page].ask('notices');
  }

  /** A last request shows that the browser reports failures, and that the earlier reports have arrived. */
  async failedRequests() {
    await this.a.page.evaluate('fetch("/api/missing").then((answer) => answer.text())');
    await until(async () => {
      await Promise.all([this.a.collectFailed(), this.b.collectFailed()]);
      assert.match([...this.a.failed].join(), /api\/missing/);
    });
    return [...new Set([...this.a.failed, ...this.b.failed])];
  }

  status(page) {
    return this[page].ask('status');
  }

  async result(id) {
    const {results, errorMessage = ''} = await this.call('GET', `${this.id}/paragraph/${id}`);
    return results?.msg[0]?.data ?? errorMessage;
  }

  /** Code that records the word after it. */
  recorder() {
    return `%sample append ${resolve(this.id)} `;
  }

  recorded() {
    return readFileSync(this.id, 'utf8').trim().split('\n');
  }
}
