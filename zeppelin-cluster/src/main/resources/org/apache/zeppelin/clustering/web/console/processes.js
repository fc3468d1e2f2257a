// SPDX-License-Identifier: Apache-2.0
import {h} from './dom.js';
import {fullName, noteLink} from './bar.js';
import {icon} from './icons.js';
import {action, cell, head, number, row, sorted, table, valued} from './table.js';
import {ago, count, duration, list, percent, since, size, untilThen} from './words.js';

const COLUMNS = ['Interpreter', 'Used by', 'Server', '#Processor', '#Memory', 'Last used', ''];
const MOST_NAMES = 3;

/** Returns for whom a process runs: all users, one user, or the users of one note. */
export function scope({interpreterGroupId: group, user, setting}) {
  const rest = group.slice(setting.length + 1);
  return rest === 'shared_process' ? 'all users' : user && rest.startsWith(user) ? user : 'one note';
}

/** Only administrators get the users of a shared process. */
export const usersOf = process =>
  (process.users || (scope(process) === process.user ? [process.user] : [])).filter(user => user !== 'anonymous');

/** Shows the first items. The mouse and the filter find the others. */
function few(items, shown, text) {
  const rest = items.slice(MOST_NAMES);
  const parts = items.slice(0, MOST_NAMES).map(shown);
  if (rest.length > 0) {
    parts.push(h('span', {class: 'others', title: rest.map(text).join(', ')}, `${rest.length} more`));
  }
  return parts.map((part, i) => [i > 0 && (i < parts.length - 1 ? ', ' : ' and '), part]);
}

function usedBy(process) {
  const users = few(usersOf(process), user => h('bdi', null, user), String);
  const notes = few(process.notes || [], noteLink, fullName);
  return notes.length === 0 ? users : [users.length > 0 ? [users, ' in '] : 'Users of ', notes];
}

export function place(process, names) {
  if (!process.server) {
    return process.runsOn ?? '';
  }
  const manager = names(process.server);
  const atManager = process.machine
    ? process.machine === process.server
    : !process.host || process.server.startsWith(`${process.host}:`);
  return atManager
    ? manager
    : [process.machine ? names(process.machine) : process.host, h('br'), h('small', null, `managed by ${manager}`)];
}

function processor(process, servers) {
  const server = servers.find(one => one.id === (process.machine ?? process.server));
  if (process.cpuUsed === undefined || process.cpuUsed === null) {
    return '';
  }
  if (server?.cpuCapacity) {
    return percent(process.cpuUsed, server.cpuCapacity);
  }
  return process.cpuUsed <= 1000 ? `${percent(process.cpuUsed, 1000)} of a core` : `${(process.cpuUsed / 1000).toFixed(1)} cores`;
}

function application({id, queue, namespace, link}) {
  return [/^https?:/.test(link) ? h('a', {href: link}, id) : id, namespace ? ` in namespace ${namespace}` : ` in queue ${queue}`];
}

function use(process) {
  if (process.application?.diagnosis !== undefined) {
    return ['Starting', h('br'), h('small', {title: process.application.diagnosis}, application(process.application))];
  }
  if (process.state !== 'RUNNING') {
    return process.state === 'STARTING' ? 'Starting' : 'Stopping';
  }
  if (process.silent) {
    return [icon('wait', 'warning'), 'No answer; kept'];
  }
  if (process.runs > 0) {
    return [icon('run'), 'Running'];
  }
  const stop = process.stopTime && `stops in ${duration(untilThen(process.stopTime))}`;
  const note = !process.warm && process.idleSeconds !== undefined ? ['idle', stop] : [stop];
  const small = note.filter(Boolean).join(', ');
  return [process.warm ? 'Warm, not yet used' : ago(process.lastUse) || 'Not known', small && [h('br'), h('small', null, small)]];
}

function detail(process, {names, ask, mayAct}) {
  const facts = [
    ['Process', process.pid > 0 && `${process.pid}, port ${process.port}`],
    ['Started', ago(process.startTime)],
    ['Users', usersOf(process).length > MOST_NAMES && list(usersOf(process))],
    ['Notes', process.notes?.length > MOST_NAMES && list(process.notes.map(fullName))],
    ['Group', process.interpreterGroupId],
    ['Application', process.application && application(process.application)],
    ['Diagnosis', process.application?.diagnosis],
    ['Used through', list((process.attached || []).map(names))],
    ['Web page', process.webUrl && /^https?:/.test(process.webUrl) && h('a', {href: process.webUrl}, process.webUrl)]
  ];
  return row(`detail ${process.interpreterGroupId}`, 'detail',
    h('td', {role: 'cell', colspan: COLUMNS.length}, h('div', null,
      h('dl', null, facts.filter(([, fact]) => fact).map(([term, fact]) => [h('dt', null, term), h('dd', null, fact)])),
      mayAct && h('div', null,
        h('h3', null, 'Log, live'),
        h('pre', {tabindex: 0, 'data-log': process.interpreterGroupId, 'aria-label': 'Log'}),
        action('Let another server manage it', () => ask.move(process))))));
}

function processRow(process, view) {
  const {status, names, ask, works, mayAct, open, toggle} = view;
  const id = process.interpreterGroupId;
  const running = process.state === 'RUNNING';
  return [
    row(`process ${id}`, null,
      head(h('button', {class: 'open', 'aria-expanded': String(open === id), onclick: () => toggle(id)},
        icon('next'), h('span', null, h('b', null, process.setting), ` for ${scope(process)}`))),
      cell('used', usedBy(process)),
      cell('place', place(process, names)),
      valued(process.cpuUsed, number('', 'cpu', processor(process, status.servers || []))),
      valued(process.memoryUsed, number('', 'size', process.memoryUsed > 0 && size(process.memoryUsed))),
      cell('use', use(process)),
      cell('acts', works && process.stopTime && action('Keep', () => ask.keep(process)), mayAct && running && [
        action('Restart', () => ask.restart(process)),
        action('Stop', () => ask.stop(process))])),
    open === id && detail(process, view)
  ];
}

/** The idle process that nobody has used for the longest time. Its users would miss it least. */
const idlest = all => all
  .filter(process => process.state === 'RUNNING' && !process.runs && process.lastUse)
  .sort((a, b) => Date.parse(a.lastUse) - Date.parse(b.lastUse))[0];

/** A start that waits names what prevents it on each server, what would help, and when it fails. */
function waitingRow(start, {names, status, ask, mayAct}) {
  const idle = idlest(status.processes);
  const claim = status.processes.find(process => process.interpreterGroupId === start.interpreterGroupId);
  const obstacles = start.obstacles.map(({server, reason}) => h('li', null, `${names(server) || 'A server'} ${reason}`));
  return row(`waiting ${start.interpreterGroupId}`, 'wait',
    head(h('div', {class: 'who'}, icon('wait', 'warning'), h('div', null,
      h('b', null, start.setting), ` for ${scope(start)}`, h('br'),
      claim && [h('small', null, usedBy(claim)), h('br')],
      h('small', null, 'Waiting for ', since(start.since))))),
    h('td', {role: 'cell', colspan: COLUMNS.length - 1},
      'No server has room.', h('ul', null, obstacles),
      status.admin ? 'Stop a process to make room. Otherwise' : 'If none gets room,',
      ` the start fails in ${duration(untilThen(start.until))}.`,
      idle && [h('br'), `Idle for the longest time: ${idle.setting} (`, usedBy(idle), '), last used ',
        ago(idle.lastUse), '. ', mayAct && action('Stop this process', () => ask.stop(idle))]));
}

/** A start that waits has its own row. */
export const withoutWaiting = status => status.processes.filter(process =>
  !(status.waiting || []).some(start => start.interpreterGroupId === process.interpreterGroupId));

function sums({warm, warmMemory, idle, idleMemory, warmStarts, warmUses}) {
  const parts = [
    warm > 0 && `Warm: ${warm} with ${size(warmMemory)}.`,
    idle > 0 && `Idle: ${idle} with ${size(idleMemory)}.`,
    warmStarts > 0 && `${count(warmStarts, 'warm start')}, ${warmUses} used.`
  ].filter(Boolean);
  return parts.length > 0 && h('p', {class: 'more', id: 'unused'}, parts.join(' '));
}

/** @param {{own?: string, shared?: string}} machines */
function homes({own, shared}) {
  return (own || shared) && h('p', {class: 'more', id: 'homes'},
    own && `Your own interpreters start on ${own}. `,
    shared && `Shared interpreters, and all those of notes that use them, start on ${shared}. `,
    'Local files stay on their machine.');
}

export function processes(view) {
  const {status, names, matches, limit} = view;
  const usual = withoutWaiting(status).sort((a, b) =>
    (a.server || '').localeCompare(b.server || '', 'en', {numeric: true}) || a.interpreterGroupId.localeCompare(b.interpreterGroupId));
  const rows = sorted('processes', COLUMNS, usual.map(process => processRow(process, view)).filter(([first]) => matches(first)));
  const waiting = (status.waiting || []).map(start => waitingRow(start, view)).filter(matches);
  return [
    table('processes', COLUMNS, [waiting, limit(rows)]),
    (rows.length > 0 || waiting.length === 0) && view.rest(rows, 'No interpreter process runs.'),
    status.homes && homes(status.homes),
    status.unused && sums(status.unused)
  ];
}
