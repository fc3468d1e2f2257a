// SPDX-License-Identifier: Apache-2.0
// Numbers, times and names as people read them.
import {h} from './dom.js';

const UNITS = [['day', 86_400, 172_800], ['h', 3_600, 3_600], ['min', 60, 60], ['s', 1, 0]];
const SIZES = ['B', 'KB', 'MB', 'GB', 'TB', 'PB'];
let ahead = 0;

/** Takes over the clock of the server, from which all times come. */
export const setClock = time => ahead = time - Date.now();

export const age = time => Math.max(0, (Date.now() + ahead - Date.parse(time)) / 1000);

export const untilThen = time => Math.max(0, (Date.parse(time) - Date.now() - ahead) / 1000);

/** Returns for example "3 min". Days begin at 48 h. */
export function duration(seconds) {
  const [unit, size] = UNITS.find(([, , from]) => seconds >= from);
  return `${Math.floor(seconds / size)} ${unit === 'day' ? 'days' : unit}`;
}

/** An element with the time since then, and the exact time for the mouse and for programs. */
export const since = (time, after = '') =>
  time && h('time', {datetime: time, title: new Date(time).toLocaleString()}, duration(age(time)) + after);

export const ago = time => since(time, ' ago');

export const count = (number, noun) =>
  `${number} ${noun}${number === 1 ? '' : noun.endsWith('s') ? 'es' : 's'}`;

/** Returns the size in its largest unit: "72 MB", "1.8 GB". */
export function size(bytes) {
  const unit = Math.min(SIZES.length - 1, Math.floor(Math.log2(Math.max(1, bytes)) / 10));
  const value = bytes / 1024 ** unit;
  return `${value.toFixed(value < 10 && unit > 0 ? 1 : 0)} ${SIZES[unit]}`;
}

export const percent = (part, whole) => whole ? `${Math.round(part / whole * 100)}%` : '';

export const list = (names, word = 'and') =>
  names.length < 2 ? names.join('') : `${names.slice(0, -1).join(', ')} ${word} ${names.at(-1)}`;

/** Names servers by their hosts, or by host and port if two have the same host. */
export function serverNames(servers) {
  const hosts = servers.map(server => server.id.replace(/:\d+$/, ''));
  return id => {
    const host = (id || '').replace(/:\d+$/, '');
    return hosts.filter(other => other === host).length > 1 ? id : host;
  };
}
