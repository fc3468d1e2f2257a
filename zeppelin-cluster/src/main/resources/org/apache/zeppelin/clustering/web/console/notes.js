// SPDX-License-Identifier: Apache-2.0
import {h} from './dom.js';
import {folder, noteLink} from './bar.js';
import {icon} from './icons.js';
import {action, cell, head, row, sorted, table, valued} from './table.js';
import {chooseHistory, purgeHistory} from './versions.js';
import {count} from './words.js';

const COLUMNS = ['Note', 'Owner server', 'Who looks at it', 'What runs', ''];

export function notes({status, names, works, matches, limit, rest}) {
  // Only administrators get the owners.
  const columns = status.admin ? COLUMNS : COLUMNS.filter(column => column !== 'Owner server');
  const rows = status.notes.map(note =>
    row(`note ${note.id}`, null,
      head(noteLink(note), ' ', h('small', null, folder(note))),
      status.admin && cell('owner', names(note.owner)),
      valued(note.browsers || 0, cell('browsers', note.browsers ? count(note.browsers, 'browser') : 'Nobody')),
      valued(note.runs || 0, note.runs ? cell('use', icon('run'), count(note.runs, 'paragraph')) : cell('use none', 'Nothing')),
      cell('acts', works && action('Delete history', () => purgeHistory(note))))).filter(matches);
  const kind = status.admin ? 'notes' : 'notes own';
  return [table(kind, columns, limit(sorted(kind, columns, rows))), rest(rows, 'Nobody has a note open.'),
    works && h('p', {class: 'more'}, action('Delete the history of another note', chooseHistory))];
}
