/* SPDX-License-Identifier: Apache-2.0 */

import assert from 'node:assert/strict';
import {readFileSync} from 'node:fs';
import {setTimeout} from 'node:timers/promises';
import puppeteer from 'puppeteer-core';
import {Relay} from './relay.mjs';

export const PASSWORDS = {ann: 'spring', bob: 'autumn'};

const EYES = readFileSync(new URL('../resources/page/eyes.js', import.meta.url), 'utf8');
const SHORTCUTS = {
  undo: 'Control z', run: 'Shift Enter', cancel: 'Control Alt c', insert: 'Control Alt b',
  up: 'Control Alt k', down: 'Control Alt j', remove: 'Control Alt d',
};

/** Repeats a check until it passes. */
export async function until(check, seconds = Number(process.env.PATIENCE_SECONDS ?? 30)) {
  for (const end = performance.now() + 1000 * seconds; ; await setTimeout(20)) {
    try {
      return await check();
    } catch (error) {
      if (performance.now() > end) {
        throw error;
      }
    }
  }
}

/** A page in a browser of its own, which therefore always has the focus. */
export class Seat {
  /** Status and path of each request that a server has answered with an error. Ids are left out. */
  failed = new Set();

  async start(server, program, classic) {
    this.relay = await Relay.to(server);
    this.classic = classic;
    /* The requests of a browser to its makers end here. */
    const {port} = await Relay.to();
    const firefox = program.includes('firefox');
    const proxy = {type: 1, http: '127.0.0.1', http_port: port, ssl: '127.0.0.1', ssl_port: port, failover_direct: false, allow_bypass: false};
    this.browser = await puppeteer.launch({
      executablePath: program,
      browser: firefox ? 'firefox' : 'chrome',
      headless: program.endsWith('shell') ? 'shell' : true,
      pipe: !firefox,
      timeout: 120000,
      networkEnabled: false,
      defaultViewport: {width: 800, height: 400},
      args: firefox ? [] : ['--disable-gpu', `--proxy-server=127.0.0.1:${port}`, ...process.getuid() === 0 ? ['--no-sandbox'] : []],
      extraPrefsFirefox: {
        ...Object.fromEntries(Object.entries(proxy).map(([name, value]) => [`network.proxy.${name}`, value])),
        'devtools.jsonview.enabled': false,
        'layout.frame_rate': 15,
      },
    });
    this.page = (!firefox && (await this.browser.pages())[0]) || await this.browser.newPage();
    this.page.on('dialog', (dialog) => dialog.accept().catch(console.error));
    this.page.setDefaultTimeout(120000);
    await this.page.evaluateOnNewDocument(EYES);
  }

  /** Calls a function of eyes.js. */
  ask(name, ...values) {
    return this.page.evaluate(`eyes.${name}(...${JSON.stringify(values)})`);
  }

  insist(...call) {
    return until(async () => assert.ok(await this.ask(...call), call.join(' ')));
  }

  async collectFailed() {
    for (const request of await this.page.evaluate('window.eyes?.failed() ?? []')) {
      this.failed.add(request.replace(/\/[^/]*\d[^/]*/g, '/ID'));
    }
  }

  async show(noteId, user) {
    const url = `http://localhost:${this.relay.port}${this.classic ? '/classic' : ''}`;
    if (this.user === user) {
      await this.page.evaluate(`location.hash = '#/notebook/${noteId}'`);
    } else {
      await this.collectFailed();
      await this.page.goto(`${url}/api/version`);
      const value = JSON.stringify({userName: user, password: PASSWORDS[user]});
      await this.page.evaluate(`fetch('login', {method: 'POST', body: new URLSearchParams(${value})}).then(({ok}) => ok)`);
      await this.page.goto(`${url}/#/notebook/${noteId}`);
      /* Chromium would focus the page only at the first key. Until then, no editor learns that it was left. */
      await this.page.bringToFront();
      await until(async () => assert.ok(await this.page.evaluate('document.hasFocus()'), 'the focus'));
      /* Animations take most of the processor time. */
      await this.page.addStyleTag({content: '*, ::before, ::after {transition: none !important; animation-duration: 0s !important}'});
      this.user = user;
    }
    await until(async () => assert.ok((await this.ask('ids')).length, 'the note'), 40);
    this.open = true;
  }

  /** The new interface loads no other note while it shows one. */
  async close() {
    this.open = false;
    await this.ask('leave');
    await this.page.evaluate('location.hash = "#/"');
    await until(async () => assert.deepEqual(await this.ask('ids'), []));
    await this.ask('notices');
    await this.ask('log');
  }

  async press(chord) {
    const keys = chord.split(' ');
    for (const key of keys) {
      await this.page.keyboard.down(key);
    }
    for (const key of keys.reverse()) {
      await this.page.keyboard.up(key);
    }
  }

  async type(text) {
    for (const key of text) {
      await this.page.keyboard.press({'\b': 'Backspace', '\n': 'Enter'}[key] ?? key);
    }
  }

  async fillIn({kind, id, text}) {
    /* Two paragraphs that are selected at one moment take the focus from each other for ever. */
    await this.act({kind: 'leave'});
    await this.ask('pause');
    await this.ask('select', id);
    await this.insist(...{title: ['click', 'title', id], rename: ['click', 'name']}[kind] ?? ['focus', 'form', id]);
    await this.insist('selectField');
    await this.type(kind === 'fill' ? text : `${text}\n`);
  }

  async edit({kind, id, text, inside}) {
    await this.insist('focus', 'input', id);
    for (const chord of SHORTCUTS[kind] ? [SHORTCUTS[kind]] : inside ? ['Control Home', 'ArrowDown', 'End'] : ['Control End']) {
      await this.press(chord);
    }
    if (kind === 'type') {
      await this.type(text);
    } else if (kind === 'paste') {
      await this.ask('paste', text);
    } else if (kind === 'remove') {
      await this.confirm();
    }
  }

  async confirm() {
    await this.insist('click', 'confirm');
    await until(async () => assert.ok(!await this.ask('has', 'dialog'), 'the end of the dialog'));
  }

  async act(action) {
    const {kind, id, text} = action;
    await ({
      leave: () => this.ask('leave'),
      close: () => this.close(),
      open: () => this.insist('click', 'body', id, 'dblclick'),
      typeOn: () => this.type(text),
    }[kind]?.() ?? (['title', 'rename', 'form', 'fill'].includes(kind) ? this.fillIn(action) : this.edit(action)));
    await this.ask('pause');
  }
}
