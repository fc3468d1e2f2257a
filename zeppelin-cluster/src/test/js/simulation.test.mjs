/* SPDX-License-Identifier: Apache-2.0 */
/* Users type, run and insert at random, while connections, owners and disks fail. */

import assert from 'node:assert/strict';
import test from 'node:test';
import {trials} from './random.mjs';
import {World} from './tab.mjs';

/** @import {Random} from './random.mjs' */

/** @type {Record<string, (world: World, tab: any, random: Random) => void>} */
const FAULTS = {
  'no fault'() {},
  'lost connections'(world, tab) {
    tab.connection.up.length = 0;
    world.owner.viewers.delete(tab.connection);
    tab.connect();
  },
  'late requests': (world, tab) => tab.connect(),
  'lost requests': (world, tab) => tab.connection.up.shift(),
  crashes(world, tab, random) {
    /* The page's own server sends CLUSTER_REOPEN, so that a crash of the owner cannot lose it. */
    const {down} = tab.connection;
    down.push(...down.splice(random.below(down.length + 1)).filter((text) => text.includes('CLUSTER_REOPEN')));
    world.owner.crash();
  },
  'new owners': ({owner}) => owner.save() && owner.crash(),
  'no majority': ({owner}) => Object.assign(owner, {majority: !owner.majority}),
  'failed saves': ({owner}) => Object.assign(owner, {diskWorks: !owner.diskWorks}),
  reloads: (world, tab) => tab.send('GET_NOTE', {id: 'n'}),
  'all faults': (world, tab, random) => random.pick(Object.values(FAULTS))(world, tab, random),
};

/**
 * Checks all that does not depend on the way of typing.
 * @param {World} world
 * @param {Random} random
 * @param {string} fault
 * @param {(tab: any, id: string) => void} type
 * @returns {string[]} the sentences for the users
 */
function simulate(world, random, fault, type) {
  const {owner, tabs} = world;
  const inserted = [];
  let runs = 0;
  let unannounced = false;
  for (let step = 0; step < 300; step++) {
    const tab = random.pick(tabs);
    const id = random.pick(['n1', 'n1', 'n1', 'n2']);
    const dice = random.below(100);
    /* Impatient repetitions are dropped or refused; trial.mjs has them. */
    const waits = (op) => tab.exchange.requests.some(({message}) => message.op === op
      && (op !== 'RUN_PARAGRAPH' || message.data.paragraph === tab.editor(id).text));
    if (dice < 18) {
      type(tab, id);
    } else if (dice < 20 && !waits('RUN_PARAGRAPH')) {
      tab.run(id, runs++);
    } else if (dice < 21 && !waits('INSERT_PARAGRAPH')) {
      tab.send('INSERT_PARAGRAPH', {index: random.below(3), label: step});
      inserted.push(step);
    } else if (dice < 24) {
      tab.blur();
    } else if (dice < 27) {
      FAULTS[fault](world, tab, random);
      unannounced ||= !owner.diskWorks;
    } else if (dice < 29) {
      owner.save();
    } else if (dice < 37) {
      tab.exchange.tick(false);
    } else if (dice < 65) {
      world.serve(dice < 42 ? random.pick(world.connections) : tab.connection, 1);
    } else {
      tab.receive(1 + random.below(4));
    }
  }
  tabs.forEach((tab) => tab.blur());
  world.settle();
  world.connections.forEach((connection) => world.serve(connection));
  if (unannounced) {
    /* Zeppelin does not broadcast a change whose save has failed. */
    owner.broadcast('CLUSTER_REOPEN');
  }
  world.settle();

  const told = tabs.flatMap((tab) => tab.told);
  const contents = (paragraphs) => paragraphs.map(({id, text}) => [id, text]);
  for (const tab of tabs) {
    assert.deepEqual(contents(tab.editors), contents(owner.note.paragraphs));
    assert.ok(['reloads', 'all faults'].includes(fault) || !tab.shown.includes('NOTE'), 'editors are replaced');
    assert.ok(!tab.shown.includes('ERROR_INFO'), 'a dialog takes the focus');
  }
  assert.deepEqual(owner.note.paragraphs.flatMap(({label}) => label ?? []).sort(), inserted.sort());
  assert.equal(new Set(owner.runs.map(({label}) => label)).size, owner.runs.length, 'a run is repeated');
  const givenUp = told.filter((each) => each.includes('was not run'));
  assert.equal(owner.runs.length + givenUp.length, runs, 'each run is executed, or the user is told');
  owner.runs.forEach(({paragraph, started}) => assert.equal(paragraph, started));
  return told;
}

for (const fault of Object.keys(FAULTS)) {
  test(`each user's part of a paragraph is exactly as typed: ${fault}`, () => trials(20, (random) => {
    const separator = random.pick(['\n', ' ']);
    const whole = (parts) => parts.map((part, i) => `${i}<${part}>${i}`).join(separator) + '\n#'.repeat(48);
    const typed = {n1: ['', '', ''], n2: ['', '', '']};
    const world = new World(1 + random.below(separator === ' ' ? 2 : 3), whole(typed.n1));
    const told = simulate(world, random, fault, (tab, id) => {
      const user = world.tabs.indexOf(tab);
      const old = typed[id][user];
      const at = random.pick([old.length, random.below(old.length + 1)]);
      const key = random.pick(['a', 'b', 'c', ' ', '\n', '']);
      typed[id][user] = old.slice(0, key ? at : Math.max(0, at - 1)) + key + old.slice(at);
      const {text} = tab.editor(id);
      assert.equal(text.split(`${user}<`)[1].split(`>${user}`)[0], old);
      tab.type(id, text.replace(`${user}<${old}`, `${user}<${typed[id][user]}`));
    });
    assert.deepEqual(world.texts().filter(Boolean), [whole(typed.n1), whole(typed.n2)]);
    assert.deepEqual(told.filter((each) => !each.includes('was not run')), []);
  }));

  test(`users who type at the same places lose nothing: ${fault}`, () => trials(9, (random) => {
    const world = new World(2 + random.below(2), 'one two\nthree');
    world.unknownEditors = random.below(3) === 0;
    const keys = [];
    const told = simulate(world, random, fault, (tab, id) => {
      const {text} = tab.editor(id);
      const at = random.below(text.length + 1);
      keys.push(String.fromCharCode(0x4e00 + keys.length));
      tab.type(id, text.slice(0, at) + keys.at(-1) + text.slice(at));
      if (world.unknownEditors) {
        /* The script keeps only the text that Zeppelin has sent. */
        tab.blur();
      }
    });
    const found = world.texts().join('').match(/\p{Script=Han}/gu).sort();
    const overlap = told.some((each) => each.includes('both versions'));
    assert.deepEqual(overlap ? [...new Set(found)] : found, keys);
  }));
}
