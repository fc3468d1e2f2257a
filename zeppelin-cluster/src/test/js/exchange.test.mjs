/* SPDX-License-Identifier: Apache-2.0 */
/* Single situations of a page, with the models of the simulation. */

import assert from 'node:assert/strict';
import test from 'node:test';
import {World} from './tab.mjs';

/**
 * @param {string} name
 * @param {(world: World, ...tabs: any[]) => void} body gets as many tabs as it has parameters for
 */
function scenario(name, body) {
  test(name, () => {
    const world = new World(body.length - 1);
    body(world, ...world.tabs);
  });
}

scenario('a new owner causes no redraw, and unsent text stays', (world, tab) => {
  tab.type('n1', 'x draft');
  world.owner.crash();
  world.settle();
  assert.deepEqual([tab.shown, tab.told, tab.editor('n1').text], [[], [], 'x draft']);
});

scenario('the script shows a lasting notice, and leaves others to Zeppelin', (world, tab) => {
  tab.exchange.fromServer({op: 'NOTICE', data: {notice: 'new process', lasting: true}});
  tab.exchange.fromServer({op: 'NOTICE', data: {notice: 'other'}});
  assert.deepEqual([tab.told, tab.shown], [['new process'], ['NOTICE']]);
});

scenario('an idle page sends nothing', (world, tab) => {
  const {number} = tab.exchange;
  world.pass(500);
  assert.equal(tab.exchange.number, number);
});

scenario('the status of a run does not take back later settings, such as the hidden editor of Markdown', (world, tab) => {
  const shown = [];
  tab.show = ({data}) => shown.push([data.paragraph.title, data.paragraph.config?.editorHide]);
  tab.run('n1');
  tab.send('COMMIT_PARAGRAPH', {id: 'n1', paragraph: 'x', title: 'mine', config: {editorHide: true}});
  tab.exchange.fromServer({op: 'PARAGRAPH', data: {paragraph: {id: 'n1', text: 'x', status: 'FINISHED', config: {}}}});
  assert.deepEqual(shown, [['mine', true]]);
});

scenario('a logout hands the text back and replays nothing', (world, tab) => {
  world.owner.majority = false;
  tab.type('n1', 'mine');
  tab.run('n1');
  tab.send('DEL_NOTE', {id: 'm'});
  world.pass(4);
  tab.ticket = 'another';
  tab.send('GET_NOTE', {id: 'n'});
  world.settle();
  assert.deepEqual([world.texts(), world.owner.runs, tab.handedBack], [['x', 'x'], [], ['mine']]);
  assert.ok(!tab.shown.includes('ANSWER_DEL_NOTE'));
});

for (const right of ['read', 'none']) {
  scenario(`a user whose right is "${right}" after an outage gets the text back`, (world, tab) => {
    world.owner.majority = false;
    tab.type('n1', 'mine');
    tab.run('n1');
    world.pass(4);
    world.owner.rights[tab.ticket] = right;
    world.settle();
    assert.deepEqual([world.texts(), world.owner.runs, tab.handedBack], [['x', 'x'], [], ['mine']]);
  });
}

scenario('text of a removed paragraph is kept, and its lost run is reported', (world, tab, colleague) => {
  tab.type('n1', 'mine');
  tab.run('n1');
  colleague.send('PARAGRAPH_REMOVE', {id: 'n1'});
  world.serve(colleague.connection);
  tab.connect();
  world.settle();
  assert.deepEqual(world.texts(), ['mine', 'x']);
  assert.match(tab.told.join(), /was not run/);
});

scenario('a run that the owner skips is reported, and its text is saved', (world, tab) => {
  tab.run('n1');
  world.settle();
  world.owner.overtaken = true;
  tab.type('n1', 'mine');
  tab.run('n1');
  world.settle();
  assert.deepEqual([world.texts()[0], tab.editor('n1').text, tab.handedBack.filter(Boolean)], ['mine', 'mine', []]);
  assert.match(tab.told.join(), /^Your paragraph was not run. Another request/);
});

scenario('a paragraph that its author removes stays removed', (world, tab) => {
  tab.type('n1', 'mine');
  tab.send('PARAGRAPH_REMOVE', {id: 'n1'});
  world.serve(tab.connection);
  tab.connect();
  world.settle();
  assert.deepEqual([world.texts(), tab.told], [['x'], []]);
});

scenario('text is not doubled if the save of its run fails', (world, tab) => {
  world.owner.diskWorks = false;
  tab.type('n1', 'x one');
  tab.run('n1');
  tab.type('n1', 'x one two');
  world.deliver();
  world.settle();
  assert.deepEqual([world.texts()[0], world.owner.runs.length], ['x one two', 1]);
});

scenario('patches that were saved without their numbers are not doubled', (world, tab, colleague) => {
  for (const text of ['xa', 'xab', 'xabc']) {
    world.owner.disk = JSON.stringify([world.owner.note, {}]);
    tab.type('n1', text);
    world.deliver();
  }
  world.owner.crash();
  world.settle();
  assert.equal(colleague.editor('n1').text, 'xabc');
});

scenario('after ten minutes, the text of a run is saved but not run', (world, tab) => {
  tab.exchange.disconnected();
  tab.type('n1', 'mine');
  tab.run('n1');
  world.now += 601000;
  tab.connect();
  world.settle();
  assert.deepEqual([world.texts()[0], world.owner.runs], ['mine', []]);
});

scenario('another note opens when the changes are saved', (world, tab) => {
  world.owner.majority = false;
  tab.type('n1', 'mine');
  tab.blur();
  tab.send('GET_NOTE', {id: 'm'});
  world.pass(80);
  world.settle();
  assert.deepEqual([world.texts()[0], tab.noteId], ['mine', 'm']);
});

scenario('edits after a clone go to the clone, also if the page does not ask for it', (world, tab) => {
  tab.exchange.fromServer({op: 'NEW_NOTE', data: {note: {id: 'm'}}});
  world.settle();
  assert.deepEqual([tab.shown, tab.noteId], [['NEW_NOTE', 'NOTE'], 'm']);
});

scenario('text is saved that is typed while another note cannot load', (world, tab) => {
  tab.exchange.disconnected();
  tab.send('GET_NOTE', {id: 'm'});
  tab.type('n1', 'mine');
  tab.blur();
  tab.connect();
  world.settle();
  assert.deepEqual([world.texts()[0], tab.noteId], ['mine', 'm']);
});

scenario('a page without changes can leave a note that does not open', (world, tab) => {
  world.owner.majority = false;
  tab.connect();
  tab.send('GET_NOTE', {id: 'm'});
  world.pass(8);
  assert.deepEqual(tab.shown, ['NOTE', 'ANSWER_LIST_NOTES']);
});

scenario('a command whose receipt is lost is reported, not repeated', (world, tab) => {
  tab.send('NEW_NOTE', {name: 'new'});
  world.serve(tab.connection);
  tab.receive();
  tab.connect();
  world.settle();
  assert.ok(!tab.shown.includes('ANSWER_NEW_NOTE'));
  assert.match(tab.told.join(), /did not confirm/);
});

scenario('results arrive while a slow request blocks the connection', (world, tab) => {
  tab.send('COMPLETION', {id: 'n1'});
  for (let i = 0; i < 60; i++) {
    tab.exchange.tick(false);
  }
  world.owner.broadcast('PARAGRAPH', {paragraph: {id: 'n2', text: 'x', status: 'FINISHED'}});
  tab.receive();
  assert.deepEqual(tab.shown, ['PARAGRAPH']);
});

scenario('the text of a revision is not taken for a draft', (world, tab) => {
  tab.send('GET_NOTE', {id: 'n'});
  tab.send('NOTE_REVISION', {noteId: 'n'});
  world.settle();
  tab.exchange.fromServer({op: 'NOTE_REVISION', data: {note: {id: 'n', paragraphs: [{id: 'n1', text: 'old'}]}}});
  tab.editor('n1').used = true;
  tab.send('GET_NOTE', {id: 'n'});
  world.settle();
  assert.deepEqual(world.texts(), ['x', 'x']);
});

for (const [text, saved] of [['short', true], ['long'.repeat(20000), false]]) {
  scenario(`after many broken connections, ${text.length} characters are ${saved ? 'saved' : 'handed back'}`, (world, tab) => {
    tab.type('n1', text);
    tab.blur();
    for (let i = 0; i < 8; i++) {
      tab.connect();
      world.serve(tab.connection);
      tab.receive();
    }
    world.settle();
    assert.deepEqual([world.texts()[0], tab.handedBack], saved ? [text, []] : ['x', [text]]);
  });
}

scenario('a draft that the script has saved can be taken back', (world, tab) => {
  tab.type('n1', 'x draft');
  tab.exchange.edits.addDrafts();
  world.settle();
  tab.type('n1', 'x');
  tab.blur();
  world.settle();
  assert.equal(world.texts()[0], 'x');
});

for (const ended of [0, 1]) {
  scenario(`an unsaved run is not repeated if ${ended} processes end with its owner`, (world, tab) => {
    const {owner} = world;
    tab.run('n1', 'first');
    world.settle();
    tab.type('n1', 'mine');
    tab.run('n1', 'second');
    world.serve(tab.connection);
    assert.deepEqual([owner.runs.length, owner.disk.includes('mine')], [2, false]);
    owner.process += ended;
    owner.crash();
    world.settle();
    assert.deepEqual([world.texts()[0], owner.runs.length, owner.doubted.length, tab.told], ['mine', 2, ended, []]);
  });
}

scenario('a run that has waited for a majority does not need its witness', (world, tab) => {
  tab.run('n1', 'first');
  world.settle();
  world.owner.majority = false;
  tab.run('n1', 'second');
  world.pass(4);
  world.owner.process++;
  world.settle();
  assert.deepEqual([world.owner.runs.length, world.owner.doubted], [2, []]);
});
