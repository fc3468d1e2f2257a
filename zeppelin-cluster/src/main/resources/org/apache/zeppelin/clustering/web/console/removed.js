// SPDX-License-Identifier: Apache-2.0
// The tab "Removed notes". Programs can remove thousands, so the server cuts the list unless the user sorts or filters it.
import {h} from './dom.js';
import {Refused, call, path} from './api.js';
import {folder, name, noteLink} from './bar.js';
import {ask} from './dialogs.js';
import {icon} from './icons.js';
import {action, cell, head, row, sorted, table, valued} from './table.js';
import {purge} from './versions.js';
import {ago, duration, untilThen} from './words.js';

/** @typedef {{id: string, path: string, freePath?: string, removed: string, expires: string}} RemovedNote */

const COLUMNS = ['Note', 'Removed', 'Kept for', ''];

/**
 * The folders of these notes, and all above them.
 * @param {RemovedNote[]} notes
 */
const folders = notes => [...new Set(notes.flatMap(note =>
  [...note.path.matchAll(/\//g)].map(slash => note.path.slice(0, slash.index) || '/')))].sort();

/**
 * Keeps the answer of the server for the tab.
 * @param {() => void} changed called when there is something new to show
 */
export function removed(changed) {
  /** @type {{keptMillis: number, matching: number, notes: RemovedNote[]} | null} */
  let answer = null;
  /** @type {{limit?: string} | null} */
  let selection = null;
  let problem = '';
  let sent = 0;
  let shown = 0;

  /** @param {{limit?: string} | null} wanted null while another tab is open */
  function follow(wanted) {
    selection = wanted;
    load();
  }

  async function load() {
    if (!selection) {
      return;
    }
    const number = ++sent;
    const query = new URLSearchParams(selection);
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
    lines: [note.freePath && `Another note has the path ${note.path}.`,
      `The note comes back as ${note.freePath ?? note.path}, with its permissions and its history.`, 'A schedule stays off until somebody sets it again.'],
    yes: 'Restore the note',
    send: () => call('POST', path('removed', note.id, 'restore'))
      .then(({body}) => ({message: ['The note ', noteLink(body), ` is back as ${body.path}.`]}))
  }, load);

  const restoreFolder = () => ask({
    title: 'Restore a folder',
    lines: ['All your removed notes in it and in its subfolders come back, with their permissions and their history. The folder / has all of them.',
      'If another note has the path of one, its id is appended to its name.', 'Schedules stay off until somebody sets them again.'],
    content: h('label', null, 'Path of the folder',
      h('input', {class: 'field', name: 'folder', list: 'folders', required: true, autocomplete: 'off'}),
      h('datalist', {id: 'folders'}, folders(answer?.notes ?? []).map(value => h('option', {value})))),
    yes: 'Restore the folder',
    send: (/** @type {FormData} */ form) => call('POST', 'removed/restore', {folder: String(form.get('folder'))})
      .then(({message}) => ({message: `${message}.`}))
  }, load);

  /** @param {RemovedNote} note */
  const remove = note => ask({
    title: `Delete ${note.path} for good?`,
    lines: [['It was removed ', ago(note.removed), '.'],
      'Its text, its results and its history are deleted. You cannot undo this.', 'Backups and other copies can still have the note.'],
    yes: 'Delete for good', harm: true, send: () => purge(`${note.path} is purged`, path('removed', note.id))
  }, load);

  /**
   * @param {RemovedNote} note
   * @param {boolean} works
   */
  const noteRow = (note, works) => row(`removed ${note.id}`, null,
    head(h('b', null, name(note)), ' ', h('small', null, folder(note))),
    cell('when', ago(note.removed)),
    valued(Date.parse(note.expires), cell('kept', duration(untilThen(note.expires)))),
    cell('acts', works && [action('Restore', () => restore(note)), action('Delete for good', () => remove(note))]));

  /**
   * @param {{works: boolean, filtered: boolean, matchesNote: (note: RemovedNote) => boolean, limit: (rows: Element[]) => Element[],
   *   rest: (rows: {length: number}, empty: string) => Element}} view
   */
  function show({works, filtered, matchesNote, limit, rest}) {
    const rows = (answer?.notes ?? []).filter(matchesNote).map(note => noteRow(note, works));
    return [
      problem && h('p', {class: 'more stale', role: 'alert'}, icon('warning', 'warning'), problem),
      answer && h('div', {id: 'removed-list'},
        table('removed', COLUMNS, limit(sorted('removed', COLUMNS, rows))),
        rest(filtered ? rows : {length: answer.matching}, answer.keptMillis > 0
          ? `You own no note that was removed in the last ${duration(answer.keptMillis / 1000)}.`
          : 'This cluster keeps no removed notes.'),
        works && answer.matching > 0 && h('p', {class: 'more'}, action('Restore a folder', restoreFolder)))
    ];
  }

  return {follow, show};
}
