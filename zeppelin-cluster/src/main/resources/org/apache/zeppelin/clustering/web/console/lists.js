// SPDX-License-Identifier: Apache-2.0
// The tabs with processes, notes, runs, removed notes and events, their filter, and their length.
import {h} from './dom.js';
import {events} from './events.js';
import {icon} from './icons.js';
import {notes} from './notes.js';
import {processes, withoutWaiting} from './processes.js';
import {removed} from './removed.js';
import {runs} from './runs.js';
import {isSorted} from './table.js';

const FIRST = 50;
const MORE = 25;

/** What a row shows, also under the mouse, without its actions. Its id begins with its kind. */
const textOf = row => [
  row.id.replace(/^\w+/, ''),
  ...[...row.children].filter(cell => !cell.classList.contains('acts')).map(cell => cell.textContent),
  ...[...row.querySelectorAll('a[title], .others')].map(part => part.title)
].join(' ').toLowerCase();

/** Keeps which list is open. Calls the function after each change by the user. */
export function lists(changed) {
  // An alert or a bookmark can link to a tab, as in #runs.
  const state = {tab: location.hash.slice(1) || 'processes', filter: '', open: null, length: FIRST};
  const runList = runs(changed);
  const removedList = removed(changed);
  // The first rows that match, or the first in the user's order, can be anywhere in the server's list.
  const part = id => state.filter || isSorted(id) ? {} : {limit: String(state.length)};
  const refresh = () => Object.entries({runs: runList, removed: removedList})
    .forEach(([id, list]) => list.follow(state.tab === id ? part(id) : null));
  const set = change => {
    Object.assign(state, change);
    changed();
    refresh();
  };

  function tab(id, label, all) {
    const selected = (all.includes(state.tab) ? state.tab : all[0]) === id;
    const choose = to => {
      set({tab: to, length: FIRST});
      history.replaceState(null, '', `#${to}`);
      document.getElementById(`tab-${to}`).focus();
    };
    const onkeydown = event => {
      const step = {ArrowRight: 1, ArrowLeft: -1}[event.key];
      if (step) {
        choose(all[(all.indexOf(id) + step + all.length) % all.length]);
      }
    };
    return h('button', {
      role: 'tab', id: `tab-${id}`, 'aria-controls': 'list', 'aria-selected': String(selected),
      tabindex: selected ? 0 : -1, onclick: () => choose(id), onkeydown
    }, label);
  }

  function show(view) {
    const {status} = view;
    const waiting = (status.waiting || []).length;
    const labels = {
      processes: [h('span', {class: 'wide-only'}, 'Interpreter '), 'processes ', h('b', null, withoutWaiting(status).length),
        waiting > 0 && [icon('wait', 'warning'), h('span', {class: 'sr'}, `, waiting starts: ${waiting}`)]],
      notes: ['Open notes ', h('b', null, status.notes.length)],
      runs: runList.label(),
      removed: ['Removed', h('span', {class: 'wide-only'}, ' notes')],
      ...status.events && {events: 'Events'}
    };
    const all = Object.keys(labels);
    const current = all.includes(state.tab) ? state.tab : all[0];
    // A row shows a path in parts, and its name first.
    const words = state.filter.toLowerCase().split(/[\s/]+/).filter(Boolean);
    const details = {
      ...view,
      open: state.open,
      toggle: id => set({open: state.open === id ? null : id}),
      filtered: words.length > 0,
      matches(row) {
        const text = words.length > 0 && textOf(row);
        return words.every(word => text.includes(word));
      },
      /** For rows in which only the path tells them apart. An id matches only as a whole. */
      matchesNote: ({id, path}) => words.every(word => path.toLowerCase().includes(word) || word === id.toLowerCase()),
      limit: rows => rows.slice(0, state.length),
      rest: (rows, empty) => rows.length === 0
        ? h('p', {class: 'more'}, words.length > 0 ? `Nothing here contains “${state.filter}”.` : empty)
        : rows.length > state.length && h('p', {class: 'more'},
          h('button', {class: 'link', onclick: () => set({length: state.length + MORE})},
            `Show ${Math.min(MORE, rows.length - state.length)} more`))
    };
    return h('section', {id: 'lists'},
      h('div', {class: 'tabs'},
        h('div', {role: 'tablist', 'aria-label': 'In the cluster'}, all.map(id => tab(id, labels[id], all))),
        h('input', {class: 'field', type: 'search', placeholder: 'Filter', 'aria-label': 'Filter this list',
          oninput: event => set({filter: event.target.value, length: FIRST})})),
      h('div', {id: 'list', role: 'tabpanel', 'aria-labelledby': `tab-${current}`},
        h('div', {id: `list-${current}`}, {processes, notes, runs: runList.show, removed: removedList.show, events}[current](details))));
  }

  return {show, refresh, open: () => state.tab === 'processes' && state.open};
}
