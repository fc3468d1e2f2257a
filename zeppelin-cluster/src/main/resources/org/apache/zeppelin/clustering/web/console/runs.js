// SPDX-License-Identifier: Apache-2.0
// The tab "Runs". There can be thousands of schedules, so the server cuts the list unless the user sorts or filters it.
import {h} from './dom.js';
import {LoggedOut, Refused, call, path} from './api.js';
import {ROOT, folder, fullName, name, noteLink} from './bar.js';
import {ask, choice} from './dialogs.js';
import {icon} from './icons.js';
import {action, cell, head, row, sorted, table, valued} from './table.js';
import {versionLink} from './versions.js';
import {age, ago, count, duration, list, since, untilThen} from './words.js';

const COLUMNS = ['Note', 'Next run', 'Last runs', 'State', ''];
const KINDS = {all: 'All', failed: 'Failed', running: 'Running', scheduled: 'Scheduled'};
const OUTCOMES = {
  running: ['Running', 'run', 'info'],
  overdue: ['Overdue', 'warning', 'warning'],
  waiting: ['Waiting', 'warning', 'warning'],
  succeeded: ['Succeeded', 'ok', 'ok'],
  failed: ['Failed', 'error', 'error'],
  missed: ['Missed', 'warning', 'warning'],
  skipped: ['Skipped', 'skip', 'idle'],
  cancelled: ['Cancelled', 'stop', 'idle']
};
const TRIGGERS = {schedule: 'Schedule', browser: 'Run all', rest: 'REST API', paragraph: 'z.runNote', cluster: 'Run now'};
/** While another tab is open, only the label needs data. */
const LABEL_MILLIS = 30_000;

const mark = outcome => icon(...OUTCOMES[outcome].slice(1));

const clock = time => time && h('time', {datetime: time},
  new Date(time).toLocaleString([], {month: 'short', day: 'numeric', hour: '2-digit', minute: '2-digit'}));

/** @param latest true if the present note has the results of this run, which an older one has only in its version */
function outcome(run, latest) {
  const place = `paragraph ${Math.min(run.done + 1, run.paragraphs)} of ${run.paragraphs}`;
  const version = run.version ? `/revision/${encodeURIComponent(run.version)}` : '';
  const href = `${ROOT}#/notebook/${encodeURIComponent(run.noteId)}${version}?paragraph=${encodeURIComponent(run.failedParagraph)}`;
  const link = text => version || latest ? h('a', {href}, text) : text;
  return [
    h('b', null, run.version ? versionLink(run.noteId, run.version, OUTCOMES[run.outcome][0]) : OUTCOMES[run.outcome][0]),
    run.outcome === 'running' && run.paragraphs > 0 && ` ${place}`,
    // Some runs go on after an error.
    run.failedParagraph && (run.outcome === 'failed' && run.done < run.paragraphs
      ? [' at ', link(place)]
      : [' after ', link('an error')]),
    run.continued && h('span', {class: 'tag'}, 'continued on another server'),
    run.attempt > 1 && h('span', {class: 'tag'}, `attempt ${run.attempt}`)
  ];
}

const parameters = run => Object.entries(run.params || {}).map(([key, value]) => `${key}=${value}`).join(', ');

/** The remedy is at the end of a sentence, so only the parameters are cut. */
const reason = run => [
  parameters(run) && h('p', {class: 'reason params', title: parameters(run)}, parameters(run)),
  [run.error, run.warning, run.parameterWarning].map(text => text && h('p', {class: 'reason'}, text))];

const unfinished = note => [...note.overdue ? [note.overdue] : note.running, note.waiting].filter(Boolean);

const isLatest = (run, note) => !run.end || run.id === note.last?.id;

function state(run, note) {
  const running = run.outcome === 'running' || run.outcome === 'overdue';
  return h('div', {class: 'state'}, mark(run.outcome), h('div', null,
    outcome(run, isLatest(run, note)), ' ', h('small', null, run.end ? ago(run.end) : [run.outcome === 'overdue' ? 'running for ' : 'for ', since(run.start || run.due)]),
    running && h('progress', {max: run.paragraphs || 1, value: run.done, 'aria-label': 'Paragraphs that are done'}),
    reason(run)));
}

/** The newest is on the right, as in a chart. */
function marks({outcomes}) {
  const words = `Last runs, the newest first: ${outcomes.join(', ')}`;
  return outcomes.length > 0 && h('span', {class: 'marks', role: 'img', 'aria-label': words, title: words},
    [...outcomes].reverse().map(mark));
}

const next = note => !note.cron ? h('small', null, 'No schedule') : [
  note.next ? [clock(note.next), ' ', h('small', null, `in ${duration(untilThen(note.next))}`)] : 'Never',
  h('small', {class: 'cron'}, note.cron)];

function history(note, {status, names}) {
  const runs = [...unfinished(note), ...note.history];
  const seconds = run => Math.max(0, run.end ? (Date.parse(run.end) - Date.parse(run.start)) / 1000 : age(run.start));
  const columns = ['Due', 'Start', 'Duration', 'Started by', ...status.admin ? ['Server'] : [], 'Outcome'];
  return runs.length === 0 ? 'The note has no runs yet.' : table('history', columns, sorted('history', columns,
    runs.map(run => row(`run ${run.id}`, null,
      head(clock(run.due)),
      valued(Date.parse(run.start), cell('start', run.start && new Date(run.start).toLocaleTimeString())),
      valued(seconds(run), cell('duration', run.start && duration(seconds(run)))),
      cell('by', TRIGGERS[run.trigger], run.user && [' ', h('small', null, 'as ', h('bdi', null, run.user))]),
      status.admin && cell('place', list([run.server, ...run.continuedOn].map(names), 'then')),
      cell('result', h('div', {class: 'state'}, mark(run.outcome), h('div', null, outcome(run, isLatest(run, note)), reason(run))))))));
}

/** Keeps the answer of the server for the tab. Calls the function when there is something new to show. */
export function runs(changed) {
  const chosen = {only: 'all', open: null};
  let answer = null;
  let detail = null;
  let problem = null;
  let selection = null;
  let loading = false;
  let again = false;
  let loaded = -Infinity;

  /** @param wanted the limit of the list, if it has one; null while another tab is open */
  function follow(wanted) {
    selection = wanted;
    if (wanted || performance.now() - loaded > LABEL_MILLIS) {
      load();
    }
  }

  /** One request at a time, so that an old answer never replaces a newer one. */
  async function load() {
    again = loading;
    if (loading) {
      return;
    }
    loading = true;
    const {only, open} = chosen;
    const rows = selection !== null;
    try {
      const query = new URLSearchParams({...selection || {limit: 0}, ...only !== 'all' && {only}});
      const {body} = await call('GET', `runs?${query}`);
      const shown = body.notes.some(note => note.id === open);
      detail = shown ? (await call('GET', path('runs', open))).body : null;
      answer = {...body, rows};
      problem = null;
      loaded = performance.now();
    } catch (error) {
      problem = error instanceof LoggedOut ? 'You are not logged in.' : error instanceof Refused ? error.message : 'The server does not answer.';
    }
    loading = false;
    changed();
    if (again) {
      load();
    }
  }

  function choose(change) {
    Object.assign(chosen, change);
    changed();
    load();
  }

  function start(note, user) {
    const shown = note.failure || note.last;
    const hasParameters = shown?.params || shown?.paramsIncomplete;
    ask({
      title: `Run ${fullName(note)} now?`,
      lines: [`All paragraphs run as ${user}, and replace their results.`, note.cron && 'If the schedule is due meanwhile, that run is skipped.'],
      content: hasParameters ? [
        choice('repeat', shown.id, true, `With the parameters of the ${note.failure ? 'failed' : 'last'} run`,
          shown.paramsIncomplete ? 'They are not all listed, so this run cannot be repeated here.' : parameters(shown)),
        choice('repeat', '', false, 'With the values that are saved in the note')] : [],
      yes: 'Run the note', did: `The run of ${name(note)} has started.`,
      send: form => call('POST', path('runs', note.id), form.get('repeat') ? {repeat: form.get('repeat')} : undefined)
    }, load);
  }

  const cancel = (note, run) => ask({
    title: `Cancel the run of ${fullName(note)}?`,
    lines: [`It runs as ${run.user}, and has done ${run.done} of ${count(run.paragraphs, 'paragraph')}.`,
      'The running paragraph is cancelled, and the later ones do not run.'],
    yes: 'Cancel the run', no: 'Let it run', harm: true, did: `The run of ${name(note)} is being cancelled.`,
    send: () => call('DELETE', path('runs', note.id, run.id))
  }, load);

  function noteRows(note, view) {
    const open = chosen.open === note.id;
    const states = [...unfinished(note), note.failure || unfinished(note).length === 0 && note.last].filter(Boolean);
    return [
      row(`runs ${note.id}`, null,
        head(h('div', {class: 'which'},
          h('button', {class: 'open', 'aria-expanded': String(open), 'aria-label': `History of ${name(note)}`,
            onclick: () => choose({open: open ? null : note.id})}, icon('next')),
          h('div', null, noteLink(note), h('small', null, folder(note))))),
        cell('next', next(note)),
        valued(note.outcomes.filter(one => one === 'failed' || one === 'missed').length, cell('last', marks(note))),
        cell('now', states.length > 0 ? states.map(run => state(run, note)) : h('small', null, 'No run yet')),
        cell('acts', note.mayRun && view.works && !problem && (note.running.length > 0
          ? action('Cancel', () => cancel(note, note.running[0]))
          : action('Run now', () => start(note, view.status.user))))),
      open && detail && detail.id === note.id && row(`history ${note.id}`, 'detail',
        h('td', {role: 'cell', colspan: COLUMNS.length}, history(detail, view)))
    ];
  }

  function show(view) {
    const rows = answer && answer.rows && answer.notes.map(note => noteRows(note, view)).filter(([first]) => view.matches(first));
    return [
      problem && h('p', {class: 'more stale', role: 'alert'}, icon('warning', 'warning'),
        `${rows ? 'This list is out of date' : 'The runs cannot be shown'}: ${problem}`),
      answer && h('div', {id: 'kinds', class: 'kinds', role: 'group', 'aria-label': 'Notes to show'},
        Object.entries(KINDS).map(([only, text]) =>
          h('button', {class: 'btn', 'aria-pressed': String(chosen.only === only), onclick: () => choose({only})},
            `${text} `, h('b', null, answer.counts[only])))),
      rows && h('div', {id: 'run-list'},
        table('runs', COLUMNS, view.limit(sorted('runs', COLUMNS, rows))),
        view.rest(view.filtered ? rows : {length: answer.matching},
          answer.counts.all > 0 ? 'There is no such note.' : 'No note has a schedule or has run as a whole.'))
    ];
  }

  const label = () => ['Runs', answer && answer.counts.failed > 0 &&
    [icon('error', 'error'), h('span', {class: 'sr'}, ', failed:'), ' ', h('b', null, answer.counts.failed)]];

  return {follow, label, show};
}
