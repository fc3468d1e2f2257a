// SPDX-License-Identifier: Apache-2.0
// The tab "Removed notes". Programs can remove thousands, so the server filters and cuts the list.
import {h} from './dom.js';
import {Refused, call, path} from './api.js';
import {folder, name, noteLink} from './bar.js';
import {ask} from './dialogs.js';
import {icon} from './icons.js';
import {action, cell, head, isSorted, row, sorted, table, valued} from './table.js';
import {purge} from './versions.js';
import {ago, duration, untilThen} from './words.js';

/** @typedef {{id: string, path: string, removed: string, expires: string}} RemovedNote */

const COLUMNS = ['Note', 'Removed', 'Kept for', ''];

/**
 * Keeps the answer of the server for the tab.
 * @param {() => void} changed called when there is something new to show
 */
export function removed(changed) {
  /** @type {{keptMillis: number, matching: number, notes: RemovedNote[]} | null} */
  let answer = null;
  /** @type {{filter: string, limit: number} | null} */
  let selection = null;
  /** @type {{id: string, path: string} | null} */
  let restored = null;
  let problem = '';
  let sent = 0;
  let shown = 0;

  /** @param {{filter: string, limit: number} | null} wanted null while another tab is open */
  function follow(wanted) {
    selection = wanted;
    restored = wanted && restored;
    load();
  }

  async function load() {
    if (!selection) {
      return;
    }
    const number = ++sent;
    const query = new URLSearchParams({filter: selection.filter, ...!isSorted('removed') && {limit: String(selection.limit)}});
    const [body, failure] = await call('GET', `removed?${query}`).then(
      got => [got.body, ''],
      error => [null, error instanceof Refused ? error.message : 'The server does not answer.']);
    if (number > shown) {
      [shown, answer, problem] = [number, body, failure];
      changed();
    }
  }

  /** @param {RemovedNote} note */
  const restore = note => ask({
    title: `Restore ${name(note)}?`,
    lines: [`It comes back as ${note.path}, with its permissions and its history.`, 'A schedule stays off until somebody sets it again.'],
    yes: 'Restore the note',
    send: async () => restored = (await call('POST', path('removed', note.id, 'restore'))).body
  }, load);

  /** @param {RemovedNote} note */
  const remove = note => ask({
    title: `Delete ${name(note)} for good?`,
    lines: ['Its text, its results and its history are deleted. You cannot undo this.', 'Backups and other copies can still have the note.'],
    yes: 'Delete for good', harm: true, send: () => purge(`${name(note)} is purged`, path('removed', note.id))
  }, load);

  /** @param {{works: boolean, limit: (rows: Element[]) => Element[], rest: (rows: {length: number}, empty: string) => Element}} view */
  const show = ({works, limit, rest}) => [
    problem && h('p', {class: 'more stale', role: 'alert'}, icon('warning', 'warning'), problem),
    restored && h('p', {class: 'more', role: 'status'}, 'The note ', noteLink(restored), ' is back.'),
    answer && h('div', {id: 'removed-list'},
      table('removed', COLUMNS, limit(sorted('removed', COLUMNS, answer.notes.map(note =>
        row(`removed ${note.id}`, null,
          head(h('b', null, name(note)), ' ', h('small', null, folder(note))),
          cell('when', ago(note.removed)),
          valued(Date.parse(note.expires), cell('kept', duration(untilThen(note.expires)))),
          cell('acts', works && [action('Restore', () => restore(note)), action('Delete for good', () => remove(note))])))))),
      rest({length: answer.matching}, answer.keptMillis > 0
        ? `You own no note that was removed in the last ${duration(answer.keptMillis / 1000)}.`
        : 'This cluster keeps no removed notes.'))
  ];

  return {follow, show};
}
