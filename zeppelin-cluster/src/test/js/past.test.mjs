/* SPDX-License-Identifier: Apache-2.0 */
/* A page that shows a version sends no change, and shows only that version. */

import assert from 'node:assert/strict';
import {readFileSync} from 'node:fs';
import test from 'node:test';
import {Past} from './script.mjs';

const TABLE = new URL('../../main/java/org/apache/zeppelin/clustering/zeppelin/browsers/Operation.java', import.meta.url);
const OPERATIONS = [...new Set(readFileSync(TABLE, 'utf8').match(/(?<=")[A-Z_]+(?=")/g))].sort();

const version = (revisionId) => ({noteId: 'n', revisionId});
const answer = (revisionId, note = {id: 'n', paragraphs: []}) => ({op: 'NOTE_REVISION', data: {...version(revisionId), note}});
const ops = (messages) => messages.map(({op}) => op);

/** A page that has asked for the version "a" of the note "n". */
function asking() {
  const page = {address: '#/notebook/n/revision/a', told: ''};
  const past = new Past(() => page.address, (told) => Object.assign(page, {told}));
  assert.ok(past.admits({op: 'NOTE_REVISION', data: version('a'), ticket: 't'}));
  return {page, past};
}

function showing() {
  const {page, past} = asking();
  past.forPage(answer('a'));
  return {page, past};
}

const admitted = (past, id) => OPERATIONS.filter((op) => op !== 'NOTE_REVISION' && past.admits({op, data: {id, ...version('a')}}));
const changing = (all) => all.filter((op) => !/^(GET|LIST|UNSUBSCRIBE)_|^PING$|_FOR_COMPARE$/.test(op));

test('of all operations, a version sends only "Set revision" about its note', () => {
  const {page, past} = showing();
  assert.ok(OPERATIONS.length > 50);
  assert.deepEqual(changing(admitted(past, 'n')), ['IMPORT_NOTE', 'NEW_NOTE', 'SET_NOTE_REVISION']);
  assert.match(page.told, /nothing was saved/);
  assert.equal(past.admits({op: 'OF_A_LATER_ZEPPELIN'}), false);
});

test('a version answers the request of the page by its msgId', () => {
  const {past} = asking();
  assert.equal(past.forPage({...answer('a'), msgId: 'page-7'})[0].msgId, 'page-7');
});

test('the list of notes works beside a version and after it, but what the version sends at its end is dropped', () => {
  const {page, past} = showing();
  const beside = admitted(past, 'other');
  Object.assign(page, {address: '#/', told: ''});
  assert.deepEqual(admitted(past, 'n'), beside);
  assert.deepEqual(changing(beside), [
    'DEL_NOTE', 'EMPTY_TRASH', 'FOLDER_RENAME', 'IMPORT_NOTE', 'MOVE_FOLDER_TO_TRASH', 'MOVE_NOTE_TO_TRASH', 'NEW_NOTE', 'NOTE_RENAME',
    'PARAGRAPH_CLEAR_ALL_OUTPUT', 'RELOAD_NOTES_FROM_REPO', 'REMOVE_FOLDER', 'RESTORE_ALL', 'RESTORE_FOLDER', 'RESTORE_NOTE',
    'SET_NOTE_REVISION',
  ]);
  assert.equal(page.told, '');
});

test('the present note sends its last edit under the address of the version, and edits again when it is drawn', () => {
  const {page, past} = showing();
  const commit = {op: 'COMMIT_PARAGRAPH', data: {id: 'p'}};
  assert.equal(past.admits(commit), false);
  page.address = '#/notebook/n';
  assert.deepEqual([past.admits({op: 'GET_NOTE'}), past.admits(commit)], [true, false]);
  assert.deepEqual(ops(past.forPage({op: 'NOTE', data: {}})), ['NOTE']);
  assert.equal(page.told, '');
  page.address = '#/notebook/n/revision/a';
  assert.deepEqual([past.missingRequests(), past.admits(commit)], [[], true]);
});

test('what editors and results send by themselves is dropped without a notice', () => {
  const {page, past} = showing();
  assert.deepEqual(['EDITOR_SETTING', 'ANGULAR_OBJECT_UPDATED'].filter((op) => past.admits({op})), []);
  assert.equal(page.told, '');
});

test('a version only reads by REST, and its user can log out', () => {
  const {page, past} = showing();
  const calls = ['GET /api/notebook/n', 'POST /z/api/login/logout', 'PUT /api/notebook/n/permissions', 'post /z/api/helium/load/n/p'];
  const passing = () => calls.filter((call) => past.admitsCall(...call.split(' ')));
  assert.deepEqual(passing(), calls.slice(0, 2));
  page.address = '#/interpreter';
  assert.deepEqual(passing(), calls);
});

test('a version gets nothing of the present note', () => {
  const {past} = showing();
  const others = ['NOTES_INFO', 'SET_NOTE_REVISION', 'NOTE_REVISION_FOR_COMPARE', 'ERROR_INFO', 'NEW_NOTE'];
  const present = ['NOTE', 'NOTE_UPDATED', 'PATCH_PARAGRAPH', 'PARAGRAPH_APPEND_OUTPUT', 'SAVE_NOTE_FORMS', 'ANGULAR_OBJECT_UPDATE'];
  assert.deepEqual(ops([...present, ...others].flatMap((op) => past.forPage({op, data: {}}))), others);
});

test('another address loads its version, and only a version that is shown is restored', () => {
  const {page, past} = showing();
  const restores = () => ['a', 'b'].filter((id) => past.admits({op: 'SET_NOTE_REVISION', data: version(id)}));
  assert.deepEqual(past.missingRequests(), []);
  page.address = '#/notebook/n/revision/b?paragraph=p';
  assert.deepEqual(restores(), ['a']);
  const requests = past.missingRequests().filter((each) => past.admits(each));
  assert.deepEqual(requests, [
    {op: 'NOTE_REVISION', data: version('b'), ticket: 't'}, {op: 'LIST_REVISION_HISTORY', data: {noteId: 'n'}, ticket: 't'},
  ]);
  assert.deepEqual([past.missingRequests(), past.forPage(answer('a')), restores()], [[], [], []]);
  assert.equal(past.forPage(answer('b'))[0].data.revisionId, 'b');
  assert.deepEqual(restores(), ['b']);
});

test('a version that arrives after the user has left it is not drawn', () => {
  const {page, past} = asking();
  page.address = '#/notebook/n';
  assert.deepEqual(past.forPage(answer('a')), []);
});

test('a version shows hidden code, hidden results and the forms of the note', () => {
  const paragraphs = [{id: 'p', text: '%md a\r\nb\n', config: {editorHide: true, tableHide: true, colWidth: 6}}];
  const [{data}, forms] = asking().past.forPage(answer('a', {id: 'n', paragraphs, noteForms: {day: {}}, noteParams: {day: 1}}));
  assert.deepEqual(data.note.paragraphs, [{id: 'p', text: '%md a\nb\n', config: {editorHide: false, tableHide: false, colWidth: 6}}]);
  assert.deepEqual(forms.data.formsData, {forms: {day: {}}, params: {day: 1}});
});

for (const [message, reason] of [
  [{op: 'ERROR_INFO', data: {info: 'It was purged'}}, /It was purged/],
  [{op: 'AUTH_INFO', data: {info: 'No right'}}, /No right/],
  [answer('a', null), /is gone/],
]) {
  test(`after ${message.op} without a version, the page shows the reason in its place`, () => {
    const {past} = asking();
    const {note} = past.forPage(message)[0].data;
    assert.equal(note.name, 'Version not available');
    assert.match(note.paragraphs[0].results.msg[0].data, reason);
    assert.equal(past.admits({op: 'SET_NOTE_REVISION', data: version('a')}), false);
  });
}

test('the list names a version that it lacks as not available', () => {
  const names = (revisionList) =>
    asking().past.forPage({op: 'LIST_REVISION_HISTORY', data: {revisionList}})[0].data.revisionList.map(({message}) => message);
  assert.deepEqual(names([{id: 'a', message: 'first'}]), ['first']);
  assert.deepEqual(names([{id: 'b', message: 'second'}]), ['second', 'Not available']);
});
