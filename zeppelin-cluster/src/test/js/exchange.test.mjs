/* SPDX-License-Identifier: Apache-2.0 */
/* Single situations of a page, with the models of the simulation. */

import assert from 'node:assert/strict';
import test from 'node:test';
import {digest, makePatch} from './script.mjs';
import {ModelStage} from './stage.mjs';
import {scenario, World} from './tab.mjs';

scenario('a new owner causes no redraw, and unsent text stays', (world, tab) => {
  tab.type('n1', 'x draft');
  world.owner.crash();
  world.settle();
  assert.deepEqual([tab.shown, tab.told, tab.editor('n1').text], [[], [], 'x draft']);
});

for (const [event, happen] of Object.entries({
  'a new owner': (world) => world.owner.crash(),
  'a new connection': (world, tab) => {
    world.owner.leave(tab.connection);
    tab.connect();
  },
  'a turn to another note': (world, tab) => tab.send('GET_NOTE', {id: 'm'}),
  'a closed page': (world, tab) => tab.exchange.leaving(false),
})) {
  scenario(`${event} saves the text that an editor has not sent`, (world, tab) => {
    tab.type('n1', 'x draft');
    happen(world, tab);
    world.settle();
    assert.deepEqual([world.texts(), tab.told], [['x draft', 'x'], []]);
  });
}

scenario('the browser asks before a page is left, until its text is saved', (world, tab) => {
  const asks = [tab.exchange.leaving(false)];
  tab.type('n1', 'x draft');
  asks.push(tab.exchange.leaving(false));
  /* The page gets no further tick. */
  world.deliver();
  assert.equal(world.owner.note.paragraphs[0].text, 'x draft');
  world.settle();
  assert.deepEqual([...asks, tab.exchange.leaving(false)], [false, true, false]);
});

scenario('the script shows a lasting notice, and leaves others to Zeppelin', (world, tab) => {
  tab.exchange.fromServer({op: 'NOTICE', data: {notice: 'new process', lasting: true}});
  tab.exchange.fromServer({op: 'NOTICE', data: {notice: 'other'}});
  assert.deepEqual([tab.told, tab.shown], [['new process'], ['NOTICE']]);
});

scenario('in an interface with unknown editors, Zeppelin sends and shows the texts itself', (world, tab, colleague) => {
  world.unknownEditors = true;
  colleague.type('n2', 'theirs');
  colleague.blur();
  tab.type('n1', 'mine');
  tab.blur();
  world.settle();
  world.owner.crash();
  world.settle();
  const texts = ['mine', 'theirs'];
  assert.deepEqual([world.texts(), tab.editors.map(({text}) => text), tab.told], [texts, texts, []]);
});

scenario('a new owner leaves unsent text in an unknown editor, and Zeppelin sends it later', (world, tab) => {
  world.unknownEditors = true;
  tab.type('n1', 'x draft');
  world.owner.crash();
  world.settle();
  assert.deepEqual([tab.shown, tab.told, world.texts()], [[], [], ['x', 'x']]);
  tab.blur();
  world.settle();
  assert.deepEqual(world.texts(), ['x draft', 'x']);
});

scenario('a note answers the request of the page by its msgId, and no later opening does', (world, tab) => {
  const ids = [];
  const show = tab.show.bind(tab);
  tab.show = (message) => {
    ids.push(...message.op === 'NOTE' ? [message.msgId] : []);
    show(message);
  };
  const asked = ['m', 'm'].map((id) => {
    tab.send('GET_NOTE', {id});
    world.settle();
    return tab.messages;
  });
  tab.exchange.fromServer({op: 'CLUSTER_PERMISSIONS'});
  world.settle();
  assert.deepEqual(ids, [...asked, undefined]);
});

scenario('the checksums of a page do not leave it, because the script sends other texts', (world, tab) => {
  tab.type('n1', 'mine');
  tab.commit(tab.editor('n1'), 'COMMIT_PARAGRAPH', {baseChecksum: 1, afterChecksum: 2});
  assert.match(tab.connection.up.join(), /"mine"/);
  assert.doesNotMatch(tab.connection.up.join(), /Checksum/);
});

scenario('the checksums of a colleague without the script do not reach a page that has another text', (world, tab) => {
  const shown = [];
  world.unknownEditors = true;
  tab.show = ({data}) => shown.push(Object.keys(data));
  tab.exchange.fromServer({op: 'PATCH_PARAGRAPH', data: {paragraphId: 'n1', patch: makePatch('x', 'xy'), baseChecksum: 1, afterChecksum: 2}});
  assert.deepEqual(shown, [['paragraphId', 'patch']]);
});

scenario('a forbidden note gives one refusal, which answers the request of the page', (world, tab) => {
  const shown = [];
  tab.show = ({op, msgId}) => shown.push([op, msgId]);
  world.other.rights[tab.ticket] = 'none';
  tab.send('GET_NOTE', {id: 'm'});
  const asked = tab.messages;
  tab.send('LIST_REVISION_HISTORY', {noteId: 'm'});
  world.settle();
  assert.deepEqual(shown, [['AUTH_INFO', asked]]);
});

for (const [kind, table, openings] of [['has', 't'.repeat(200), 0], ['lacks', 'u'.repeat(200), 1]]) {
  scenario(`a note for all pages arrives whole, if it only names a result that the page ${kind}`, (world, tab) => {
    const [paragraph] = world.owner.note.paragraphs;
    world.owner.broadcast('PARAGRAPH', {paragraph: Object.assign(paragraph, {results: {msg: [{data: 't'.repeat(200)}]}})});
    world.settle();
    const {round} = tab.exchange;
    paragraph.results.msg[0].data = table;
    const note = structuredClone(Object.assign(world.owner.note, {name: 'renamed'}));
    note.paragraphs[0].results.msg[0].data = {clusterKnown: digest(table)};
    world.owner.broadcast('NOTE', {note});
    world.settle();
    const {name, paragraphs} = tab.exchange.edits.note;
    assert.deepEqual([name, paragraphs[0].results.msg[0].data, Number(tab.exchange.round !== round)], ['renamed', table, openings]);
  });
}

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
  tab.send('MOVE_NOTE_TO_TRASH', {id: 'm'});
  world.pass(4);
  tab.ticket = 'another';
  tab.send('GET_NOTE', {id: 'n'});
  world.settle();
  assert.deepEqual([world.texts(), world.owner.runs, tab.handedBack], [['x', 'x'], [], ['mine']]);
  assert.ok(!tab.shown.includes('ANSWER_MOVE_NOTE_TO_TRASH'));
});

scenario('a script that steps aside hands the text back, and asks for a reload', (world, tab) => {
  tab.type('n1', 'mine');
  tab.exchange.handOver();
  assert.deepEqual(tab.handedBack, ['mine', undefined]);
  assert.match(tab.told.at(-1), /Reload the page/);
});

scenario('a script that cannot read the editors any more still hands back the texts that wait', (world, tab) => {
  world.owner.majority = false;
  for (const id of ['n1', 'n2']) {
    tab.type(id, `mine in ${id}`);
    tab.run(id);
  }
  world.pass(4);
  tab.editor = () => assert.fail('broken editor');
  assert.throws(() => tab.exchange.handOver(), /broken editor/);
  assert.deepEqual(tab.handedBack, ['mine in n1', 'mine in n2']);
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

for (const [event, happen] of Object.entries({
  'the other note arrives': () => {},
  'the page is closed': (tab) => assert.equal(tab.exchange.leaving(false), true),
})) {
  scenario(`unsent text of the former note is saved when ${event}`, (world, tab) => {
    tab.exchange.disconnected();
    tab.send('GET_NOTE', {id: 'm'});
    tab.type('n1', 'mine');
    assert.match(tab.exchange.advice(), /not saved yet/);
    happen(tab);
    tab.connect();
    world.settle();
    assert.deepEqual([world.texts()[0], tab.noteId], ['mine', 'm']);
  });
}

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

/** The classic interface takes the next answer for all requests of an editor that have none yet. */
test('an editor that asks twice for its language gets the answer for its last text', () => {
  for (let served = 0; served <= 2; served++) {
    for (let received = 0; received <= 2 * served; received++) {
      for (const fault of ['none', 'connection', 'majority']) {
        const world = new World(1);
        const [tab] = world.tabs;
        const languages = {};
        const waiting = new Set();
        const ask = (paragraphId, paragraphText) => {
          waiting.add(paragraphId);
          tab.send('EDITOR_SETTING', {paragraphId, paragraphText});
        };
        tab.show = ({op, data}) => {
          if (op === 'EDITOR_SETTING' && waiting.delete(data.paragraphId)) {
            languages[data.paragraphId] = data.editor.language;
          }
        };
        ask('n1', '');
        ask('n2', '');
        world.owner.majority = fault !== 'majority';
        world.serve(tab.connection, served);
        world.owner.majority = true;
        tab.receive(received);
        ask('n1', '%md');
        ask('n2', '%python');
        if (fault === 'connection') {
          tab.connect();
        }
        world.settle();
        assert.deepEqual(languages, {n1: 'md', n2: 'python'}, `served=${served} received=${received} fault=${fault}`);
      }
    }
  }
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

/** The user acts without a connection, and then the colleague with one. */
function apart(world, tab, acts, meanwhile = () => {}) {
  tab.exchange.disconnected();
  tab.connection.fault = 'closed';
  acts();
  meanwhile();
  world.pass(1);
  tab.connect();
  world.settle();
}

const order = ({owner}) => owner.note.paragraphs.map(({id, label}) => label ?? id);
const runAll = (tab) => tab.send('RUN_ALL_PARAGRAPHS',
  {noteId: 'n', paragraphs: JSON.stringify(tab.editors.map(({id, text}) => ({id, paragraph: text})))});

for (const fault of ['deaf', 'mute']) {
  scenario(`three starts on a ${fault} connection execute the started text once`, (world, tab, colleague) => {
    tab.connection.fault = fault;
    [1, 2, 3].forEach(() => tab.run('n1'));
    tab.type('n1', 'x half');
    apart(world, tab, () => {});
    assert.deepEqual([world.owner.runs.map(({paragraph}) => paragraph), colleague.editor('n1').text, tab.told], [['x'], 'x half', []]);
  });

  scenario(`a cancellation on a ${fault} connection reaches the owner only if its run has`, (world, tab) => {
    tab.connection.fault = fault;
    tab.run('n1');
    tab.send('CANCEL_PARAGRAPH', {id: 'n1'});
    world.deliver();
    apart(world, tab, () => delete world.owner.note.paragraphs[0].dateFinished);
    assert.deepEqual([world.owner.runs.length, world.owner.others.length], fault === 'deaf' ? [1, 1] : [0, 0]);
  });
}

scenario('"Run all" begins once, and leaves the title of a colleague', (world, tab, colleague) => {
  apart(world, tab, () => [1, 2].forEach(() => runAll(tab)), () => colleague.commit({...colleague.editor('n2'), title: 'theirs'}));
  assert.deepEqual(world.owner.others.map(({data}) => JSON.parse(data.paragraphs)[1].title), ['theirs']);
});

for (const [name, act, meanwhile, reason] of [
  ['"Run all" of other code', runAll, (tab) => tab.type('n2', 'y'), /changed the code/],
  ['"Run all" of other paragraphs', runAll, (tab) => tab.commit({...tab.editor('n2'), config: {enabled: false}}), /disabled/],
  ['a run behind a refused one', (tab) => [tab.run('n1'), tab.run('n2')], (tab) => tab.type('n1', 'y'), /before it was refused/],
  ['a removal behind a refused copy', (tab) => [tab.send('COPY_PARAGRAPH', {index: 1}), tab.send('PARAGRAPH_REMOVE', {id: 'n1'})],
    (tab) => tab.send('MOVE_PARAGRAPH', {id: 'n1', index: 1}), /The copy/],
  ['a cancellation of a later run', (tab) => tab.send('CANCEL_PARAGRAPH', {id: 'n1'}), (tab) => tab.run('n1'), /has ended/],
  ['the clearing of a later result', (tab) => tab.send('PARAGRAPH_CLEAR_OUTPUT', {id: 'n1'}), (tab) => tab.run('n1'), /has ended/],
  ['an insertion between former neighbours', (tab) => tab.send('INSERT_PARAGRAPH', {index: 1}),
    (tab) => tab.send('MOVE_PARAGRAPH', {id: 'n1', index: 1}), /has moved/],
  ['a second rename', ...['mine', 'theirs'].map((name) => (tab) => tab.send('NOTE_RENAME', {id: 'n', name})), /has renamed/],
  ['the emptying of the trash', (tab) => tab.send('EMPTY_TRASH'), () => {}, /Try again/],
]) {
  scenario(`${name} is refused`, (world, tab, colleague) => {
    apart(world, tab, () => act(tab), () => meanwhile(colleague));
    assert.match(tab.told.join(), reason);
    assert.deepEqual([world.owner.others, order(world).length, tab.shown.filter((op) => /RENAME|TRASH/.test(op))], [[], 2, []]);
  });
}

scenario('two pages that return at the same moment keep the changes of each other', (world, tab, colleague) => {
  world.tabs.forEach(({exchange}) => exchange.disconnected());
  tab.commit({...tab.editor('n1'), title: 'mine'});
  colleague.commit({...colleague.editor('n1'), settings: {params: {value: 'theirs'}}});
  world.tabs.forEach((each) => each.connect());
  world.settle();
  const [{title, settings}] = world.owner.note.paragraphs;
  assert.deepEqual([title, settings.params], ['mine', {value: 'theirs'}]);
});

scenario('text is kept that has reached the owner after the removal of its paragraph', (world, tab, colleague) => {
  tab.connection.fault = 'deaf';
  colleague.send('PARAGRAPH_REMOVE', {id: 'n1'});
  world.deliver();
  tab.type('n1', 'mine');
  world.deliver();
  apart(world, tab, () => {});
  assert.deepEqual(world.texts(), ['mine', 'x']);
});

scenario('starts that go through the note twice run once, unless a form value is new', (world, tab) => {
  apart(world, tab, () => {
    ['n1', 'n2', 'n1', 'n2'].forEach((id) => tab.run(id));
    tab.send('SAVE_NOTE_FORMS', {noteId: 'n', noteParams: {a: 1}});
    tab.run('n1');
  });
  assert.deepEqual(world.owner.runs.map(({id}) => id), ['n1', 'n2', 'n1']);
  assert.match(tab.told.join(), /earlier start/);
});

/** Presses a button for each value. Returns a list that gets the value with which the owner executes each run. */
function click(world, tab, language, values) {
  const {owner} = world;
  const handle = owner.handle.bind(owner);
  const read = [];
  let bound;
  owner.handle = (connection, message) => {
    const before = owner.runs.length;
    handle(connection, message);
    bound = message.op === 'ANGULAR_OBJECT_CLIENT_BIND' ? message.data.value : bound;
    read.push(...owner.runs.length > before ? [bound] : []);
  };
  for (const value of values) {
    tab.send('ANGULAR_OBJECT_CLIENT_BIND', {noteId: 'n', paragraphId: 'n1', name: 'id', value});
    tab.send('RUN_PARAGRAPH', {id: 'n1', paragraph: 'x', config: {editorSetting: {language}}});
  }
  return read;
}

for (const [language, fault, values] of [['sql', 'mute', 'ABC'], ['sql', 'deaf', 'ABC'], ['python', undefined, 'ABC'], ['python', 'mute', 'A']]) {
  scenario(`buttons for ${language} on a ${fault ?? 'sound'} connection run with ${values}, and refuse the rest`, (world, tab) => {
    tab.connection.fault = fault;
    const read = click(world, tab, language, ['A', 'B', 'C']);
    world.deliver();
    apart(world, tab, () => {});
    assert.equal(read.join(''), values);
    assert.equal(/new value of "id".*was not run/.test(tab.told.join()), values !== 'ABC');
  });
}

scenario('after an outage, a variable overtakes no run that can see it, but may pass any other', (world, tab) => {
  const bind = (paragraphId, name) => tab.send('ANGULAR_OBJECT_UPDATED', {noteId: 'n', paragraphId, name, value: 1});
  apart(world, tab, () => {
    tab.run('n1');
    bind('n2', 'other');
    bind(undefined, 'shared');
  });
  assert.deepEqual(tab.told.map((sentence) => sentence.match(/value of "(.*)"/)[1]), ['shared']);
});

scenario('a button runs nothing if the owner refuses its variable', (world, tab) => {
  const read = click(world, tab, 'sql', ['A']);
  tab.connection.up.length = 0;
  tab.exchange.fromServer({op: 'CLUSTER_RECEIPT', data: {outcome: 'refused', number: tab.exchange.number}});
  world.settle();
  assert.deepEqual([read, tab.told], [[], ['Your paragraph was not run. A variable that you had set before it was refused.']]);
});

scenario('a conflict lasts until one of its lines is deleted', (world, tab, colleague) => {
  tab.type('n1', 'x\nend');
  world.settle();
  apart(world, tab, () => tab.type('n1', 'mine\nend'), () => colleague.type('n1', 'theirs\nend'));
  for (const text of ['theirs\nmine\nen', 'mine\nen']) {
    tab.type('n1', text);
    tab.run('n1');
    world.settle();
  }
  assert.deepEqual(world.owner.runs.map(({paragraph}) => paragraph), ['mine\nen']);
});

scenario('an insertion follows its neighbour', (world, tab, colleague) => {
  apart(world, tab, () => tab.send('INSERT_PARAGRAPH', {index: 1, label: 'mine'}),
    () => colleague.send('INSERT_PARAGRAPH', {index: 0, label: 'theirs'}));
  assert.deepEqual(order(world), ['theirs', 'n1', 'mine', 'n2']);
});

scenario('a typed cron expression is saved with the other settings, also unsaved ones', (world, tab) => {
  tab.send('NOTE_UPDATE', {id: 'n', config: {looknfeel: 'report'}});
  tab.exchange.typedSchedule(' 0 0 2 * * ? ');
  world.settle();
  const {cron, looknfeel} = world.owner.note.config;
  assert.deepEqual([cron, looknfeel, tab.told], ['0 0 2 * * ?', 'report', []]);
});

scenario('a typed cron expression names a user, and keeps the one that the schedule has', (world, tab) => {
  Object.assign(tab.exchange.login, {principal: 'ann', roles: '["admin"]'});
  tab.exchange.typedSchedule('0 0 2 * * ?');
  world.settle();
  Object.assign(tab.exchange.login, {principal: 'bob', roles: '[]'});
  tab.exchange.typedSchedule('0 0 3 * * ?');
  world.settle();
  const {cron, cronExecutingUser, cronExecutingRoles} = world.owner.note.config;
  assert.deepEqual([cron, cronExecutingUser, cronExecutingRoles], ['0 0 3 * * ?', 'ann', '["admin"]']);
});

scenario('settings and form values of the note are joined, and a run needs the values that it saw', (world, tab, colleague) => {
  const set = (page, config, noteParams) => {
    page.send('NOTE_UPDATE', {id: 'n', config});
    page.send('SAVE_NOTE_FORMS', {noteId: 'n', noteParams});
  };
  set(tab, {}, {a: 0, b: 0});
  world.settle();
  apart(world, tab, () => {
    set(tab, {looknfeel: 'report'}, {a: 1, b: 0});
    tab.run('n1');
  }, () => set(colleague, {cron: 'theirs'}, {a: 0, b: 2}));
  const {note: {config, noteParams}, runs} = world.owner;
  assert.deepEqual([config.looknfeel, config.cron, noteParams, runs], ['report', 'theirs', {a: 1, b: 2}, []]);
  assert.match(tab.told.join(), /was not run.*form value/);
});

scenario('a run is not repeated if the number of its page has left the note', (world, tab) => {
  tab.run('n1');
  world.serve(tab.connection);
  apart(world, tab, () => Object.assign(world.owner, {numbers: {...Array(16).fill(1)}}));
  assert.equal(world.owner.runs.length, 1);
  assert.match(tab.told.join(), /did not confirm/);
});

scenario('the page gets no receipts that it could export', (world, tab) => {
  const shown = [];
  tab.show = ({op, data}) => op.startsWith('NOTE') && shown.push((data.note ?? data).info);
  world.owner.note.info = {clusterReceipts: 'a:1', isRunning: false};
  world.owner.broadcast('NOTE', {note: {...world.owner.note, name: 'other'}});
  tab.receive();
  tab.send('GET_NOTE', {id: 'n'});
  world.settle();
  assert.deepEqual(shown, [{isRunning: false}, {isRunning: false}]);
});

/** Ann renames a personalised note during an outage and works on. Zeppelin answers a rename with the shared note. */
async function behindRename(second, theirs, mine, notices = /^$/) {
  const stage = new ModelStage(false);
  stage.open([{title: 'old', text: 'x', value: 'old'}], {second, personal: true});
  stage.cut('a', 'closed');
  stage.b.commit(Object.assign(stage.b.editor('p0'), theirs));
  for (const kind of ['rename', ...mine]) {
    stage.act('a', {kind, id: 'p0', text: 'mine'});
  }
  await stage.mend('a');
  assert.match(stage.notices('a'), notices);
  return {...stage.saved('ann').paragraphs[0], runs: stage.owner.runs};
}

test('a change behind a rename spares the title from another tab in personalised mode', async () => {
  assert.equal((await behindRename('ann', {title: 'theirs'}, ['form'])).title, 'theirs');
});

test('changes behind a rename do not conflict with each other in personalised mode', async () => {
  assert.equal((await behindRename('bob', {title: 'theirs'}, ['form', 'title'])).title, 'mine');
  assert.equal((await behindRename('bob', {settings: {params: {value: 'theirs'}}}, ['title', 'form'])).value, 'mine');
});

test('a run behind a rename has the values that its user saw in personalised mode', async () => {
  const theirs = {title: 'theirs', config: {enabled: false}, settings: {params: {value: 'theirs'}}};
  for (const mine of [['run'], ['title', 'run']]) {
    const {runs} = await behindRename('bob', theirs, mine);
    assert.deepEqual(runs.map(({params, config}) => [params.value, config.enabled ?? true]), [['old', true]]);
  }
});

test('a rename hides no conflict with a title from another tab in personalised mode', async () => {
  assert.equal((await behindRename('ann', {title: 'theirs'}, ['title'], /was not saved\. mine$/)).title, 'theirs');
});

test('a run behind a rename spares the form value from another tab in personalised mode', async () => {
  const {value, runs} = await behindRename('ann', {settings: {params: {value: 'theirs'}}}, ['run'], /not run.*form value/);
  assert.deepEqual([value, runs], ['theirs', []]);
});

/** Both pages of a personalised note, and a function that plays actions on its paragraph. */
function personalised(second) {
  const stage = new ModelStage(false);
  stage.open([{title: 'old', text: 'x', value: 'old'}], {second, personal: true});
  return [stage, (page, ...kinds) => kinds.forEach((kind) => {
    stage.act(page, {kind, id: 'p0', text: page});
    stage.settle();
  })];
}

for (const [theirs, mine, expected] of [
  [['title'], 'form', {title: 'b', value: 'a'}],
  [['form'], 'title', {title: 'a', value: 'b'}],
  [['type', 'run'], 'title', {title: 'a', text: 'xb'}],
  [['title'], 'title', {title: 'b'}],
  [['form'], 'form', {value: 'b'}],
]) {
  test(`"${mine}" in a deaf tab spares "${theirs}" in another tab in personalised mode`, async () => {
    const [stage, act] = personalised('ann');
    stage.cut('a', 'deaf');
    act('b', ...theirs);
    act('a', mine);
    await stage.mend('a');
    assert.deepEqual(stage.saved('ann').paragraphs[0], {id: 'p0', title: 'old', text: 'x', value: 'old', ...expected});
    assert.match(stage.notices('a'), theirs.includes(mine) ? /was not saved\. a$/ : /^$/);
  });
}

test('a shared paragraph that differs from the personal copy causes no round', () => {
  const [stage, act] = personalised('bob');
  const {round} = stage.a.exchange;
  for (const mine of [['title'], ['form'], ['type', 'run']]) {
    act('b', 'type', 'title', 'form');
    act('a', ...mine);
  }
  assert.equal(stage.a.exchange.round, round);
});

for (const [what, before, after] of [
  ['checked boxes', {settings: {params: {value: ['a']}}}, {settings: {params: {value: ['a', 'b']}}}],
  ['a selected number', {settings: {params: {value: 1}}}, {settings: {params: {value: 2}}}],
  ['a setting', {config: {enabled: true}}, {config: {enabled: false}}],
]) {
  test(`a title in a deaf page spares ${what}`, async () => {
    const stage = new ModelStage(false);
    stage.open([{title: 'old', text: 'x'}], {second: 'bob'});
    const set = (fields) => {
      stage.b.commit(Object.assign(stage.b.editor('p0'), fields));
      stage.settle();
    };
    const state = ({title, config, settings} = stage.owner.note.paragraphs[0]) => [title, config.enabled ?? true, settings.params.value];
    set(before);
    stage.cut('a', 'deaf');
    set(after);
    const [, ...theirs] = state();
    stage.act('a', {kind: 'title', id: 'p0', text: 'mine'});
    stage.settle();
    await stage.mend('a');
    assert.deepEqual([state(), stage.notices('a')], [['mine', ...theirs], '']);
  });
}

test('typing causes no round if a reader has created the personal copy unseen', () => {
  const [stage, act] = personalised('bob');
  const {round} = stage.a.exchange;
  act('a', 'insert');
  const {id} = stage.saved('ann').paragraphs[1];
  for (const kind of ['type', 'run']) {
    stage.act('a', {kind, id, text: 'typed'});
    stage.settle();
  }
  assert.deepEqual([stage.a.exchange.round, stage.saved('ann').paragraphs[1].text], [round, 'typed']);
});

test('an outdated personal copy in the status of a run causes no round', () => {
  const [stage, act] = personalised('bob');
  const {round} = stage.a.exchange;
  const paragraph = structuredClone(stage.owner.copies['ann p0']);
  act('a', 'title', 'form', 'type', 'run');
  stage.a.exchange.fromServer({op: 'PARAGRAPH', data: {paragraph}});
  stage.act('a', {kind: 'title', id: 'p0', text: 'third'});
  stage.settle();
  assert.deepEqual([stage.a.exchange.round, stage.saved('ann').paragraphs[0].title], [round, 'third']);
});

/** Page "a" starts "Run all" with a form value that it has not sent before. */
function runningAll(cast) {
  const stage = new ModelStage(false);
  stage.open([{title: 'old', text: 'x', value: 'old'}], cast);
  stage.act('a', {kind: 'fill', id: 'p0', text: 'new'});
  stage.a.send('RUN_ALL_PARAGRAPHS', {paragraphs: JSON.stringify([{id: 'p0', title: 'old', paragraph: 'x', params: {value: 'new'}}])});
  stage.settle();
  return stage;
}

for (const personal of [false, true]) {
  for (const ended of [false, true]) {
    for (const [kind, values] of [['run', ['new']], ['form', ['third']], ['title', []]]) {
      const when = `${ended ? 'after' : 'during'} "Run all"${personal ? ' in personalised mode' : ''}`;
      test(`"${kind}" in a paragraph that was not reached passes ${when}`, () => {
        const stage = runningAll({personal});
        const {a, owner} = stage;
        const {round} = a.exchange;
        /* ZeppelinRun.takeBackPage, after an error above the paragraph. */
        for (const each of ended ? [...owner.note.paragraphs, ...Object.values(owner.copies)] : []) {
          each.settings = {params: {value: 'old'}};
        }
        stage.act('a', {kind, id: 'p0', text: 'third'});
        stage.settle();
        assert.deepEqual([stage.notices('a'), a.exchange.round, owner.runs.map(({params}) => params.value)], ['', round, values]);
      });
    }
  }
}

for (const offline of [false, true]) {
  test(`a value of an earlier "Run all" hides no change of a colleague${offline ? ' after an outage' : ''}`, async () => {
    const stage = runningAll({second: 'bob'});
    const act = (page, kind, text) => {
      stage.act(page, {kind, id: 'p0', text});
      stage.settle();
    };
    if (offline) {
      stage.cut('a', 'closed');
    }
    act('b', 'title', 'theirs');
    act('b', 'form', 'third');
    await stage.mend('a');
    stage.cut('a', 'deaf');
    act('b', 'form', 'new');
    act('a', 'title', 'mine');
    await stage.mend('a');
    assert.deepEqual(stage.saved().paragraphs[0], {id: 'p0', title: 'mine', text: 'x', value: 'new'});
  });
}

scenario('a stopped schedule is shown until the server takes that back, or the note is opened again or left', (world, tab) => {
  const shown = (noteId, notice) => {
    tab.exchange.fromServer({op: 'CLUSTER_SCHEDULE', data: {noteId, notice}});
    return tab.states.schedule;
  };
  assert.deepEqual([shown('n', 'stopped'), shown('m', ''), shown('n', ''), shown('n', 'paused')], ['stopped', 'stopped', '', 'paused']);
  world.owner.crash();
  world.settle();
  assert.deepEqual([tab.states.schedule, tab.shown], ['', []]);

  shown('n', 'stopped');
  tab.exchange.page.shows = () => false;
  world.pass(1);
  assert.deepEqual([tab.states.schedule, shown('n', 'stopped')], ['', '']);
});

scenario('a lock-out is shown, and is the reason of each refusal until the next login', (world, tab) => {
  const refusal = () => {
    tab.type('n1', `x ${tab.told.length}`);
    tab.blur();
    tab.connection.up.length = 0;
    const {number} = tab.exchange.unsaved()[0];
    tab.exchange.fromServer({op: 'CLUSTER_RECEIPT', data: {outcome: 'refused', number, reason: 'Your login has ended'}});
    return tab.told.at(-1);
  };
  tab.exchange.fromServer({op: 'SESSION_LOGOUT', data: {info: 'You are locked out.', lockedOut: true}});
  assert.deepEqual([tab.states.login, tab.shown], ['You are locked out.', ['SESSION_LOGOUT']]);
  assert.equal(refusal(), 'This text was not saved. You are locked out.');

  tab.exchange.logOut();
  tab.send('GET_NOTE', {id: 'n'});
  world.settle();
  assert.equal(refusal(), 'This text was not saved. Your login has ended.');
});
