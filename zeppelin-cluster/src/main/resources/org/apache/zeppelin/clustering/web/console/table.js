// SPDX-License-Identifier: Apache-2.0
// Tables. On a phone the styles lay them out as cards; the roles keep them tables for screen readers.
import {h} from './dom.js';

/** By the kind of a table: the title of the column that sorts it, and the direction. */
const orders = new Map();

export const isSorted = kind => orders.has(kind);

/** A click sorts upwards, the next one downwards, and the third restores the usual order. */
function sortBy(kind, column) {
  const order = orders.get(kind);
  if (order?.column !== column) {
    orders.set(kind, {column, sign: 1});
  } else if (order.sign > 0) {
    orders.set(kind, {column, sign: -1});
  } else {
    orders.delete(kind);
  }
  document.dispatchEvent(new Event('sorted'));
}

/** A cell sorts by its number, else by its first time, else by its text. */
function key(element) {
  const time = element.querySelector('time');
  return element.dataset.value ? Number(element.dataset.value) : time ? Date.parse(time.dateTime) : element.textContent;
}

/** Numbers and times come before texts, such as "Running". */
const compare = (a, b) => typeof a !== typeof b ? (typeof a === 'number' ? -1 : 1)
  : typeof a === 'number' ? a - b : a.localeCompare(b, 'en', {numeric: true});

/** Returns the rows in the order that the user has chosen. A row can be an array that has its details. */
export function sorted(kind, columns, rows) {
  const order = orders.get(kind);
  const at = columns.indexOf(order?.column);
  return at < 0 ? rows : rows
    .map(one => ({one, by: key([one].flat()[0].children[at])}))
    .sort((a, b) => (a.by === '') - (b.by === '') || order.sign * compare(a.by, b.by))
    .map(({one}) => one);
}

function heading(kind, column) {
  const order = orders.get(kind);
  return h('th', {
    role: 'columnheader', scope: 'col', class: column[0] === '#' && 'n',
    'aria-sort': order?.column === column && (order.sign > 0 ? 'ascending' : 'descending')
  }, column
    ? h('button', {class: 'sort', type: 'button', onclick: () => sortBy(kind, column)}, column.replace('#', ''))
    : h('span', {class: 'sr'}, 'Actions'));
}

/** Columns are texts; one that begins with '#' has numbers. A column without a text has actions. */
export const table = (kind, columns, rows) =>
  h('table', {class: kind, role: 'table'},
    h('thead', {role: 'rowgroup'}, h('tr', {role: 'row'}, columns.map(column => heading(kind, column)))),
    h('tbody', {role: 'rowgroup'}, rows));

/** Lets a cell sort by a number that its text does not show exactly. */
export function valued(value, element) {
  if (Number.isFinite(value)) {
    element.dataset.value = value;
  }
  return element;
}

export const row = (id, kind, ...cells) => h('tr', {id, class: kind, role: 'row'}, cells);

export const head = (...content) => h('th', {role: 'rowheader', scope: 'row'}, content);

export const cell = (kind, ...content) => h('td', {role: 'cell', class: kind}, content);

/** A cell with a number. The label is visible on phones, where the table has no head. */
export const number = (label, kind, ...content) => h('td', {role: 'cell', class: `n ${kind}`, 'data-label': label}, content);

export const action = (text, onclick) => h('button', {class: 'link', type: 'button', onclick}, text);
