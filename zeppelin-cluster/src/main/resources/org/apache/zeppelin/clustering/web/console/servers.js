// SPDX-License-Identifier: Apache-2.0
import {h} from './dom.js';
import {icon} from './icons.js';
import {action, cell, head, number, row, sorted, table, valued} from './table.js';
import {ago, percent, since, size} from './words.js';
import {addressOf} from './questions.js';

const SAMPLES = 40;
const COLUMNS = ['Server', 'Processor, last 10 min', 'Memory', '#Disk free', '#Notes', '#Processes', ''];

/** The load is always drawn from 0 to 100%, so that servers compare. */
function chart(samples) {
  const at = (value, i) => `${(SAMPLES - samples.length + i) * 160 / (SAMPLES - 1)} ${31 - 30 * Math.min(1, value)}`;
  const line = samples.length > 1 && `M${samples.map(at).join('L')}`;
  return h('svg', {class: 'chart', viewBox: '0 0 160 32', preserveAspectRatio: 'none', 'aria-hidden': 'true'},
    line && h('path', {class: 'area', d: `${line}V32H${at(0, 0).split(' ')[0]}Z`}),
    line && h('path', {d: line}));
}

const isEmpty = ({left}) => left && left.notes + left.processes + left.runs === 0;

function state(server, majority) {
  if (!server.role) {
    return h('small', null, 'Removed. Stop its Zeppelin.');
  }
  if (server.absence) {
    return h('small', null, server.absence === 'joining' ? 'Joining' : ['Drained, and stopped ', ago(server.since)]);
  }
  if (server.state === 'OFFLINE') {
    return server.since
      ? h('small', {class: 'error'}, 'Stopped answering ', ago(server.since))
      : h('small', {class: 'error'}, 'Does not answer');
  }
  return h('small', null,
    !majority ? 'Cannot save. ' : server.failing && 'Operations fail. ',
    !server.drain ? 'Up ' : isEmpty(server) ? 'Drained' : 'Being drained',
    !server.drain && (since(server.startTime) || ''),
    majority && !server.drain && server.release && `, release ${server.release}`);
}

const iconOf = (server, majority) =>
  server.absence === 'joining' ? icon('wait', 'info')
    : server.absence || !server.role ? icon('stop', 'idle')
    : server.state === 'OFFLINE' ? icon('error', 'error')
    : !majority || server.failing ? icon('warning', 'warning')
    : server.drain ? icon('drain', 'info') : icon('ok', 'ok');

function actions(server, servers, ask) {
  const remove = action('Remove', () => ask.remove(server));
  if (server.state === 'OFFLINE') {
    return server.absence !== 'joining' && remove;
  }
  if (server.drain) {
    return [action('Cancel drain', () => ask.cancelDrain(server)), isEmpty(server) && remove];
  }
  const others = servers.some(other => other !== server && other.state === 'ONLINE');
  return [
    others && !server.leader && server.role === 'voter' && action('Make leader', () => ask.lead(server)),
    others && action('Drain', () => ask.drain(server))
  ];
}

function serverRow(server, {status, names, ask, mayAct}) {
  const works = server.state !== 'OFFLINE';
  const name = names(server.id);
  return row(`server ${server.id}`, null,
    head(h('div', {class: 'who'}, iconOf(server, status.majority), h('div', null,
      works && server.port ? h('a', {href: addressOf(server)}, name) : h('b', null, name),
      server.leader && works && status.majority && h('span', {class: 'tag'}, 'Leader'),
      server.role === 'listener' && h('span', {class: 'tag'}, 'No vote'),
      h('br'), state(server, status.majority)))),
    valued(server.cpuUsed / server.cpuCapacity,
      cell('load', chart(server.cpuSamples || []), works && h('b', null, percent(server.cpuUsed, server.cpuCapacity)))),
    valued(server.memoryUsed, cell('memory', works && server.memoryCapacity > 0 && [
      h('i', {fill: percent(server.memoryUsed, server.memoryCapacity)}),
      `${size(server.memoryUsed)} of ${size(server.memoryCapacity)}`])),
    valued(server.diskFree, number('Disk free', '', works && server.diskCapacity > 0 && size(server.diskFree))),
    number('Notes', '', server.noteCount),
    number('Processes', '', server.machineProcesses ?? server.processes),
    cell('acts', mayAct && server.role && [
      works && action('Log', () => ask.serverLog(server)),
      actions(server, status.servers, ask)]));
}

export const servers = view =>
  h('section', {id: 'servers'},
    h('h2', null, 'Servers'),
    table('servers', COLUMNS, sorted('servers', COLUMNS, view.status.servers.map(server => serverRow(server, view)))));
