/* SPDX-License-Identifier: Apache-2.0 */
/* While nothing fails, the page does not disturb its user. */

import assert from 'node:assert/strict';
import test from 'node:test';
import {ModelStage} from './stage.mjs';
import {scenario, World} from './tab.mjs';

const sendNote = ({owner}, note = owner.note) => owner.broadcast('NOTE', {note});

for (const [name, change, shown] of [
  ['a name', (note) => Object.assign(note, {name: 'other'}), ['NOTE_UPDATED']],
  ['a new paragraph', (note) => note.paragraphs.unshift({id: 'n3', text: ''}), ['PARAGRAPH_ADDED']],
  ['a removal', (note) => note.paragraphs.shift(), ['PARAGRAPH_REMOVED']],
  ['a move', (note) => note.paragraphs.reverse(), ['PARAGRAPH_MOVED']],
  ['other results', (note) => Object.assign(note.paragraphs[1], {results: {}}), ['PARAGRAPH']],
  ['a restored text', (note) => Object.assign(note.paragraphs[0], {text: 'old'}), ['PARAGRAPH']],
  ['personalised mode', (note) => Object.assign(note, {config: {personalizedMode: 'true'}}), ['NOTE_UPDATED']],
  ['a path in the trash', (note) => Object.assign(note, {path: '/~Trash/n'}), ['NOTE']],
]) {
  scenario(`a whole note with ${name} reaches the page as ${shown}`, (world, tab) => {
    tab.type('n2', 'x draft');
    change(world.owner.note);
    sendNote(world);
    world.pass(2);
    assert.deepEqual([tab.shown, tab.editor('n2').text, tab.told], [shown, 'x draft', []]);
    assert.equal(tab.focusKept, Number(shown[0].includes('_')));
  });
}

scenario('notes that were read before the last keys take none back', (world, tab, colleague) => {
  const earlier = structuredClone(world.owner.note);
  tab.type('n1', 'x typed');
  world.settle();
  Array.from({length: 10}, () => sendNote(world, earlier));
  tab.receive();
  assert.equal(tab.editor('n1').text, 'x typed');
  world.settle();
  assert.deepEqual([world.texts()[0], colleague.editor('n1').text, tab.shown], ['x typed', 'x typed', []]);
});

scenario('new permissions draw the note anew, but not under the hands of the user', (world, tab) => {
  tab.inUse = true;
  world.owner.broadcast('CLUSTER_PERMISSIONS');
  sendNote(world);
  world.pass(4);
  assert.deepEqual(tab.shown, []);
  tab.inUse = false;
  world.pass(4);
  assert.deepEqual(tab.shown, ['NOTE']);
});

scenario('a redraw does not take the output of a running paragraph', (world, tab) => {
  world.owner.broadcast('PARAGRAPH', {paragraph: {id: 'n1', text: 'x', status: 'RUNNING'}});
  world.owner.broadcast('CLUSTER_PERMISSIONS');
  world.pass(4);
  assert.deepEqual(tab.shown, ['PARAGRAPH']);
});

scenario('a note that was read before an insertion does not take it back', (world, tab) => {
  const earlier = structuredClone(world.owner.note);
  tab.send('INSERT_PARAGRAPH', {index: 1});
  world.settle();
  sendNote(world, earlier);
  world.settle();
  assert.deepEqual(tab.shown, ['PARAGRAPH_ADDED']);
});

scenario('the paragraph of a colleague is not taken for the one that a run appends', (world, tab, colleague) => {
  tab.run('n1');
  colleague.send('INSERT_PARAGRAPH', {index: 0});
  world.serve(colleague.connection);
  tab.receive();
  assert.equal(tab.focusKept, 1);
});

scenario('a rename leaves an old revision on the page', (world, tab) => {
  tab.exchange.fromServer({op: 'NOTE_REVISION', data: {note: {id: 'n', paragraphs: [{id: 'n1', text: 'old'}]}}});
  sendNote(world, {...world.owner.note, name: 'other'});
  world.settle();
  assert.equal(tab.editor('n1').text, 'old');
});

scenario('a refused rename shows the former name', (world, tab) => {
  sendNote(world, Object.assign(world.owner.note, {name: 'former'}));
  world.settle();
  tab.name = 'taken';
  tab.send('NOTE_RENAME', {id: 'n', name: tab.name});
  world.serve(tab.connection);
  sendNote(world);
  tab.receive();
  tab.exchange.fromServer({op: 'CLUSTER_RECEIPT', data: {outcome: 'refused', number: tab.exchange.number}});
  assert.equal(tab.name, 'former');
});

test('in personalised mode, a rename leaves the own paragraphs on the page', () => {
  const stage = new ModelStage(false);
  stage.open([{title: 'old', text: 'x', value: 'old'}], {second: 'bob', personal: true});
  for (const [page, kind] of [['a', 'title'], ['b', 'title'], ['b', 'rename']]) {
    stage.act(page, {kind, id: 'p0', text: page});
    stage.settle();
  }
  assert.deepEqual([stage.view('a').name, stage.view('a').paragraphs[0].title], ['b', 'a']);
});

scenario('in personalised mode, the user can clear all own results', (world, tab) => {
  world.owner.note.paragraphs[1].results = 'own';
  sendNote(world, Object.assign(world.owner.note, {config: {personalizedMode: 'true'}}));
  world.settle();
  tab.send('PARAGRAPH_CLEAR_ALL_OUTPUT', {id: 'n'});
  world.settle();
  assert.deepEqual(world.owner.others.at(-1), {op: 'PARAGRAPH_CLEAR_OUTPUT', data: {id: 'n2'}});
});

for (const typesOn of [false, true]) {
  scenario(`a new paragraph gets the cursor of ${typesOn ? 'nobody, if its author types on' : 'its author only'}`, (world, tab, colleague) => {
    tab.send('INSERT_PARAGRAPH', {index: 1});
    tab.typedAt.anywhere = world.now + Number(typesOn);
    world.settle();
    assert.deepEqual([tab.focusKept, colleague.focusKept], [Number(typesOn), 1]);
  });
}

for (const filtersEchoes of [true, false]) {
  const where = `${filtersEchoes ? 'with' : 'without'} Zeppelin's filter`;

  scenario(`an echo leaves a form value that was typed after its request, ${where}`, (world, tab) => {
    Object.assign(tab, {filtersEchoes}).commit(tab.editor('n1'));
    tab.editor('n1').settings = {params: {value: 'typed'}};
    tab.typedAt.n1 = ++world.now;
    world.settle();
    assert.deepEqual(tab.editor('n1').settings, {params: {value: 'typed'}});
  });

  scenario(`an echo does not reset the status of a later start, ${where}`, (world, tab) => {
    Object.assign(tab, {filtersEchoes}).commit(tab.editor('n1'));
    tab.run('n1');
    world.serve(tab.connection);
    tab.receive();
    assert.deepEqual(tab.shown, []);
  });

  scenario(`a setting that the page shows only with its echo survives a later request, ${where}`, (world, tab) => {
    Object.assign(tab, {filtersEchoes}).commit({...tab.editor('n1'), config: {chart: 'pie'}});
    tab.send('LIST_NOTES');
    world.settle();
    assert.equal(tab.editor('n1').config?.chart, 'pie');
  });
}

for (const op of ['COMPLETION', 'LIST_REVISION_HISTORY']) {
  scenario(`requests behind a slow ${op} are all executed`, (world, tab) => {
    tab.connection.fault = 'slow';
    tab.send(op, {id: 'n1'});
    [1, 2].forEach(() => tab.send('INSERT_PARAGRAPH', {index: 1}));
    tab.send('EMPTY_TRASH');
    world.pass(100);
    tab.connection.fault = undefined;
    world.settle();
    assert.deepEqual([tab.told, world.texts().length, tab.shown.includes('ANSWER_EMPTY_TRASH')], [[], 4, true]);
  });
}

scenario('a change that the server returns as overdue is no outage', (world, tab) => {
  [1, 2].forEach(() => tab.send('INSERT_PARAGRAPH', {index: 1}));
  tab.connection.up.length = 0;
  tab.exchange.fromServer({op: 'CLUSTER_RECEIPT', data: {outcome: 'again', number: tab.exchange.number, reason: ''}});
  world.settle();
  assert.deepEqual([tab.told, world.texts().length], [[], 4]);
});

scenario('the keys of a colleague arrive during a slow completion', (world, tab, colleague) => {
  tab.connection.fault = 'slow';
  tab.send('COMPLETION', {id: 'n1'});
  world.owner.note.paragraphs[0].text = 'restored';
  sendNote(world);
  tab.receive();
  world.pass(100);
  colleague.type('n2', 'theirs');
  world.deliver();
  tab.receive();
  assert.equal(tab.editor('n2').text, 'theirs');
  tab.connection.fault = undefined;
  world.settle();
  assert.equal(tab.editor('n1').text, 'restored');
});

for (const [saved, shown] of [['a\r\nb\nc', 'a\nb\nc'], ['a\rb', 'a\nb'], ['\ufeffa', 'a'], ['a\r\nb', 'a\r\nb']]) {
  test(`editors get ${encodeURI(saved)} in a form that they keep, and a run has the saved text`, () => {
    const world = new World(2, saved);
    const [tab, colleague] = world.tabs;
    assert.equal(tab.editor('n1').text, shown);
    tab.run('n1');
    tab.send('RUN_ALL_PARAGRAPHS', {noteId: 'n', paragraphs: JSON.stringify([{id: 'n2', paragraph: shown}])});
    world.settle();
    assert.deepEqual([world.texts()[0], JSON.parse(world.owner.others[0].data.paragraphs)[0].paragraph], [saved, saved]);
    tab.type('n1', `${shown}!`);
    world.settle();
    assert.deepEqual([world.texts()[0], colleague.editor('n1').text, tab.told], [`${shown}!`, `${shown}!`, []]);
  });
}

scenario('Zeppelin is told that a text from the server is no change of the user', (world, tab) => {
  world.owner.broadcast('PARAGRAPH', {paragraph: Object.assign(world.owner.note.paragraphs[0], {text: 'by REST'})});
  world.owner.note.paragraphs[1].text = 'restored';
  sendNote(world);
  world.settle();
  assert.deepEqual(tab.markedAsSent, ['n1', 'n2']);
});

const FORMS = {u: {defaultValue: 'first'}, v: {defaultValue: 'second'}};

/** The owner reports the paragraph "n1" with these form values. */
function sendForms(world, params) {
  world.owner.broadcast('PARAGRAPH', {paragraph: Object.assign(world.owner.note.paragraphs[0], {settings: {forms: FORMS, params}})});
  world.settle();
}

function typeInForm(tab, text) {
  tab.editor('n1').settings.params.v = text;
  tab.exchange.edits.typedInForm({id: 'n1', index: 1, text});
}

for (const text of ['abc', '']) {
  scenario(`the answers to a run leave the later text "${text}" in a form`, (world, tab) => {
    sendForms(world, {});
    typeInForm(tab, 'a');
    tab.run('n1');
    typeInForm(tab, text);
    world.settle();
    sendForms(world, {u: 'theirs', v: 'a'});
    const {forms, params} = tab.editor('n1').settings;
    assert.deepEqual([params.u, params.v || forms.v.defaultValue, tab.told], ['theirs', text, []]);
  });
}

for (const [name, end] of [['sent', (tab) => tab.run('n1')], ['taken back', (tab) => typeInForm(tab, 'second')]]) {
  scenario(`a form shows the values of others again when its text is ${name}`, (world, tab) => {
    sendForms(world, {});
    typeInForm(tab, 'a');
    end(tab);
    world.settle();
    sendForms(world, {v: 'theirs'});
    assert.equal(tab.editor('n1').settings.params.v, 'theirs');
  });
}
