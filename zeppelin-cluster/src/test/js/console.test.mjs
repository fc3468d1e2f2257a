/* SPDX-License-Identifier: Apache-2.0 */
/* The lists and dialogs of the page "Cluster", in a small substitute for the DOM. */

import assert from 'node:assert/strict';
import test from 'node:test';
import {setImmediate as settled} from 'node:timers/promises';

class Element {
  nodeType = 1;
  nodes = [];
  dataset = {};
  classList = {contains: (name) => this.class === name};

  constructor(tag) {
    this.tag = tag;
  }

  get children() {
    return this.nodes.filter((node) => node.nodeType);
  }

  get textContent() {
    return this.nodes.map((node) => node.textContent ?? node).join(' ');
  }

  set textContent(text) {
    this.nodes = [text];
  }

  all(tag) {
    return this.children.flatMap((child) => [...child.tag === tag ? [child] : [], ...child.all(tag)]);
  }

  setAttribute = (name, value) => this[name] = value;
  append = (...nodes) => this.nodes.push(...nodes);
  replaceChildren = (...nodes) => this.nodes = nodes;
  querySelectorAll = () => [];
  addEventListener = () => {};
  showModal = () => this.open = true;
  close = () => this.open = false;
}

const done = new Element('div');
const body = new Element('body');
const posted = [];
let answers = {};
Object.assign(globalThis, {
  document: {
    body,
    documentElement: new Element('html'),
    createElement: (tag) => new Element(tag),
    createElementNS: (_, tag) => new Element(tag),
    getElementById: () => done,
  },
  location: {hash: '', href: 'http://host1/api/cluster/console/'},
  localStorage: {getItem: () => null},
  matchMedia: () => ({matches: false, addEventListener() {}}),
  FormData: function (form) {
    return new Map(form.all('input').filter((input) => 'checked' in input).map((input) => [input.name, input.value]));
  },
  async fetch(url, request) {
    if (request.method === 'POST') {
      posted.push(request.body && JSON.parse(request.body));
    }
    return {ok: true, headers: new Map(), json: async () => ({body: answers[url.slice(3).split('?')[0]]})};
  },
});

const CONSOLE = '../../main/resources/org/apache/zeppelin/clustering/web/console';
const {Refused} = await import(`${CONSOLE}/api.js`);
const {ask} = await import(`${CONSOLE}/dialogs.js`);
const {lists} = await import(`${CONSOLE}/lists.js`);
const {questions} = await import(`${CONSOLE}/questions.js`);
const {servers} = await import(`${CONSOLE}/servers.js`);

/** Returns a function that draws the tab. */
async function openTab(name, given) {
  answers = {runs: {counts: {}, notes: []}, ...given};
  globalThis.location.hash = `#${name}`;
  const tabs = lists(() => {});
  tabs.refresh();
  await settled();
  return () => tabs.show({works: true, status: {user: 'ann', processes: [], notes: []}});
}

function submit(dialog) {
  const [form] = dialog.all('form');
  return form.onsubmit({preventDefault() {}, target: form});
}

async function runNow(last) {
  const note = {id: 'A', path: '/a', mayRun: true, running: [], outcomes: [], last: {id: 'r1', outcome: 'failed', ...last}};
  const draw = await openTab('runs', {runs: {counts: {}, notes: [note]}});
  draw().all('button').find((button) => button.textContent === 'Run now').onclick();
  return body.children.at(-1);
}

test('"Run now" shows the parameters of the run in its row, and repeats that run', async () => {
  const dialog = await runNow({params: {day: 'friday'}});
  assert.match(dialog.textContent, /day=friday/);
  await submit(dialog);
  assert.deepEqual(posted.at(-1), {repeat: 'r1'});
});

test('"Run now" takes the saved values in place of hidden parameters only if the user chooses them', async () => {
  const dialog = await runNow({paramsIncomplete: true});
  await submit(dialog);
  assert.deepEqual(posted.at(-1), {repeat: 'r1'});

  dialog.all('input')[1].checked = '';
  dialog.all('button').at(-1).disabled = false;
  await submit(dialog);
  assert.equal(posted.at(-1), undefined);
});

test('the filter of removed notes matches neither times nor a part of an id', async () => {
  const expires = new Date(Date.now() + 29.5 * 86_400_000).toISOString();
  const notes = [['2A', '/x/note 29'], ['2B', '/x/note 3'], ['29C', '/x/note 4']].map(([id, path]) => ({id, path, expires}));
  const draw = await openTab('removed', {removed: {notes, matching: 3, keptMillis: 1}});
  const found = (value) => {
    draw().all('input')[0].oninput({target: {value}});
    return draw().all('tbody')[0].children.map((row) => row.id);
  };
  assert.deepEqual(found('x/Note 29'), ['removed 2A']);
  assert.deepEqual(found('29c'), ['removed 29C']);
});

test('an action that fails after its dialog was closed still shows its failure', async () => {
  const answer = Promise.withResolvers();
  const dialog = ask({title: 'Add a server', yes: 'Add', send: () => answer.promise});
  const submitted = submit(dialog);
  dialog.close();
  answer.reject(new Refused('The server has other data.'));
  await submitted;
  assert.match(done.textContent, /Add a server.*The server has other data/);
});

test('the question and the confirmation of a restore name the new path', async () => {
  const notes = [{id: '2A', path: '/x/Plan', freePath: '/x/Plan_2A', expires: new Date().toISOString()}];
  const draw = await openTab('removed', {removed: {notes, matching: 1, keptMillis: 1}, 'removed/2A/restore': {id: '2A', path: '/x/Plan_2A'}});
  draw().all('button').find((button) => button.textContent === 'Restore').onclick();
  const dialog = body.children.at(-1);
  assert.match(dialog.textContent, /Another note has the path \/x\/Plan\..*comes back as \/x\/Plan_2A,/);
  await submit(dialog);
  assert.match(done.textContent, /is back as \/x\/Plan_2A\./);
});

/** The row of host4, beside three servers that work. */
function rowOf(fields) {
  const others = ['host1', 'host2', 'host3'].map((id, i) => ({id, role: i === 2 ? 'listener' : 'voter', state: 'ONLINE'}));
  const status = {majority: true, server: 'host1', servers: [...others, {id: 'host4', role: 'voter', ...fields}]};
  const names = (id) => id;
  const row = servers({status, names, ask: questions(status, names), mayAct: true}).all('tr').at(-1);
  return {text: row.textContent, buttons: row.all('button'), actions: row.all('button').map((button) => button.textContent)};
}

test('a server that is joining has no failure, and no button to remove it', () => {
  const {text, actions} = rowOf({state: 'OFFLINE', absence: 'joining'});
  assert.match(text, /Joining/);
  assert.deepEqual(actions, []);
});

test('a drained server can be removed before its stop, as soon as it is empty', () => {
  const drained = (notes) => rowOf({state: 'DRAINING', drain: 'restart', left: {notes, processes: 0, runs: 0}});
  assert.deepEqual(drained(1).actions, ['Log', 'Cancel drain']);
  assert.deepEqual(drained(0).actions, ['Log', 'Cancel drain', 'Remove']);
  drained(0).buttons.at(-1).onclick();
  const question = body.children.at(-1).textContent;
  assert.match(question, /host1, host2 and host3 will remain\. If another server fails then, work goes on.*Then stop its Zeppelin/);
  assert.doesNotMatch(question, /delete/);
});

test('a removed server that still runs has no actions', () => {
  const {text, actions} = rowOf({role: undefined, state: 'DRAINING', drain: 'restart', left: {notes: 0, processes: 0, runs: 0}});
  assert.match(text, /Removed/);
  assert.deepEqual(actions, []);
});

test('a stop after a drain is no failure', () => {
  const {text, actions} = rowOf({state: 'OFFLINE', absence: 'stopped', since: new Date().toISOString()});
  assert.match(text, /Drained, and stopped +\d+ s ago/);
  assert.deepEqual(actions, ['Remove']);
});
