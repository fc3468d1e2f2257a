// SPDX-License-Identifier: Apache-2.0
// Asks the server for the state of the cluster every few seconds, and shows it.
import {LoggedOut, Refused, call, lacksMajority, named} from './api.js';
import {bar} from './bar.js';
import {h, show} from './dom.js';
import {health, statements} from './health.js';
import {icon} from './icons.js';
import {lists} from './lists.js';
import {followLog} from './log.js';
import {questions} from './questions.js';
import {servers} from './servers.js';
import {followTheme} from './theme.js';
import {ago, serverNames, setClock} from './words.js';

const INTERVAL_MILLIS = 3_000;
const SILENT_SECONDS = 10;

const page = document.getElementById('page');
const said = document.getElementById('said');
const below = lists(render);
let status = null;
let problem = null;
let answered = performance.now();
let timer = 0;
let asked = null;
let failed = false;
let log = {};

const isRecent = () => performance.now() - answered < SILENT_SECONDS * 1000;

/** Behind a load balancer, a server that is cut off would blame the others between their answers. */
const isOutvoted = body => !body.majority && status && status.majority && isRecent() && (!body.server || body.server !== status.server);

async function refresh() {
  if (asked !== null) {
    return;
  }
  asked = performance.now();
  clearTimeout(timer);
  try {
    const {body, time} = await call('GET', 'status');
    setClock(time);
    // The servers keep their order, so that nothing moves under the mouse.
    (body.servers || []).sort((a, b) => a.id.localeCompare(b.id, 'en', {numeric: true}));
    if (!isOutvoted(body)) {
      status = body;
      answered = performance.now();
    }
    problem = null;
    failed = false;
  } catch (error) {
    const known = error instanceof LoggedOut ? 'logged out' : error instanceof Refused ? error.message : null;
    if (known === 'logged out') {
      status = null;
    }
    const noDiagnosis = !status || (status.majority && !isRecent());
    problem = noDiagnosis && await lacksMajority() ? 'no majority' : known;
    failed = !problem;
  }
  asked = null;
  timer = setTimeout(refresh, INTERVAL_MILLIS);
  render();
  below.refresh();
}

function notice({notice: message, admin}, ask, mayAct) {
  return message && h('p', {class: 'notice'}, icon('message', 'info'), h('span', null,
    'Message to all users, ', ago(message.since), `: “${message.text}” `,
    admin && mayAct && h('button', {class: 'link', onclick: ask.removeMessage}, 'Remove it')));
}

function top(view, all) {
  const {ask, mayAct} = view;
  return h('div', {class: 'top'},
    h('div', {class: 'title'},
      h('h1', null, 'Cluster'),
      view.works && status.user !== 'anonymous' && h('button', {class: 'btn', onclick: ask.tokens}, 'API tokens'),
      mayAct && status.user !== 'anonymous' && h('button', {class: 'btn', onclick: ask.lockOuts}, 'Lock out a user'),
      mayAct && h('button', {class: 'btn', onclick: ask.message}, 'Message to all users'),
      mayAct && h('button', {class: 'btn', onclick: ask.add}, 'Add a server')),
    health(all),
    status && notice(status, ask, mayAct),
    status && !status.admin && problem !== 'logged out' && h('p', {class: 'quiet'},
      `You see the processes that you use, and the open notes and runs that you may read. Users with the role ${status.adminRole} see and change the whole cluster.`));
}

function render() {
  const now = performance.now();
  const silence = (now - answered) / 1000;
  // In a page in the background, the browser delays the next request. That is no silence.
  const unanswered = failed ? silence : asked === null ? 0 : (now - asked) / 1000;
  const silent = unanswered > SILENT_SECONDS;
  const all = statements({status, problem: problem || (silent ? 'silent' : null), silence});
  const visible = status && problem !== 'logged out';
  const names = serverNames(visible && status.servers || []);
  const ask = visible ? questions(status, names, refresh) : {};
  // Without a majority nothing can be changed.
  const works = Boolean(visible && status.majority && !problem && !silent);
  const view = {status, names, ask, works, mayAct: works && status.admin};
  show(page,
    bar(visible ? status.user : ''),
    h('main', null,
      top(view, all),
      visible && status.servers && servers(view),
      visible && below.show(view)));
  if (all.length > 0) {
    document.title = `${all[0].title} - Cluster`;
    // Screen readers read this text when it changes.
    const titles = all.map(({title}) => title.replace(/ for \d+ .+| \d+ \w+ ago/, '')).join(' ');
    if (said.textContent !== titles) {
      said.textContent = titles;
    }
  }
  showLog();
}

/** Follows the log of the process whose row is open. */
function showLog() {
  const element = page.querySelector('[data-log]');
  const id = element && element.dataset.log;
  if (log.element !== element || log.id !== id) {
    log.end && log.end();
    log = {element, id, end: element && followLog(named('processes', id, '/log'), element)};
  }
}

followTheme();
render();
refresh();
// The page also says for how long the server has been silent.
setInterval(render, INTERVAL_MILLIS);
document.addEventListener('visibilitychange', refresh);
document.addEventListener('sorted', () => {
  render();
  below.refresh();
});
