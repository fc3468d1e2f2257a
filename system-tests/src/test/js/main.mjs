/* SPDX-License-Identifier: Apache-2.0 */
/* The trial of pages in real browsers. PageTrialIT starts the servers, and calls it:
 *
 *   node main.mjs CLUSTER_URL,... PLAIN_URL PROGRAM:new|classic:PART,... ...
 *
 * A part is a seed, a range of seeds such as 1-50, "cases", or a word in the name of a case. Each argument has
 * browsers of its own, and all play at the same time. A failure does not end the trial. */

import assert from 'node:assert/strict';
import {randomUUID} from 'node:crypto';
import {writeFileSync} from 'node:fs';
import {resolve} from 'node:path';
import {castOf, playSeed, SITUATIONS} from '../../../../zeppelin-cluster/src/test/js/trial.mjs';
import {BrowserStage} from './stage.mjs';

const STEPS = 4;
const [clusterUrls, plainUrl, ...lanes] = process.argv.slice(2);
const stages = [];

/** The classic interface starts no paragraph while the whole note runs. */
const ONLY_NEW = 'a form value passes while the whole note runs with an unsent one';

/** The new interface does not save the mode of an editor with a run. */
const ONLY_CLASSIC = 'a note that no page has opened gets the highlighting of its languages';

const CASES = {
  ...SITUATIONS,
  async 'a run that the network delivers after its cancellation is not executed'(stage) {
    await stage.open([{text: ''}, {text: ''}], {second: 'bob'});
    const {id} = (await stage.view('a')).paragraphs[0];
    await stage.act('a', {kind: 'paste', id, text: `${stage.recorder()}1`});
    await stage.settle();
    stage.cut('a', 'slow');
    await stage.act('a', {kind: 'run', id});
    await stage.act('a', {kind: 'cancel', id});
    const beats = await stage.b.ask('beats');
    await stage.until(async () => assert.ok(await stage.b.ask('beats') > beats + 5));
    await stage.mend('a');
    assert.equal((await stage.call('GET', `${stage.id}/paragraph/${id}`)).status, 'READY');
  },

  async [ONLY_NEW](stage) {
    const gate = resolve(randomUUID());
    await stage.open([{text: `%sample wait ${gate}`}, {text: '%md ${value=0}', value: 'old'}], {});
    const [first, {id}] = (await stage.view('a')).paragraphs;
    await stage.act('a', {kind: 'fill', id, text: 'unsent'});
    await stage.a.insist('click', 'runAll');
    await stage.a.confirm();
    try {
      await stage.until(async () => assert.equal((await stage.call('GET', `${stage.id}/paragraph/${first.id}`)).status, 'RUNNING'));
      await stage.act('a', {kind: 'form', id, text: 'third'});
      await stage.until(async () => assert.match(await stage.result(id), /third/));
    } finally {
      writeFileSync(gate, '');
    }
    await stage.settle();
    assert.equal(await stage.notices('a'), '');
  },

  async 'text stays when the browser reports that it is offline'(stage) {
    await stage.open([{text: '1'}], {});
    stage.cut('a', 'closed');
    await stage.a.page.evaluate('dispatchEvent(new Event("offline"))');
    await stage.act('a', {kind: 'type', id: (await stage.view('a')).paragraphs[0].id, text: '2'});
    await stage.mend('a');
    await stage.act('a', {kind: 'typeOn', text: '3'});
    await stage.act('a', {kind: 'leave'});
    await stage.until(async () => assert.equal((await stage.saved()).paragraphs[0].text, '123'));
  },

  async [ONLY_CLASSIC](stage) {
    await stage.open([{text: '%md one'}, {text: '%python 1'}], {});
    await stage.act('a', {kind: 'run', id: (await stage.view('a')).paragraphs[0].id});
    await stage.until(async () =>
      assert.equal((await stage.call('GET', stage.id)).paragraphs[0].config.editorMode, 'ace/mode/markdown'));
  },

  async 'exports and clones have no receipts'(stage) {
    await stage.open([{text: '1'}], {second: 'bob'});
    await stage.act('a', {kind: 'type', id: (await stage.view('a')).paragraphs[0].id, text: '2'});
    await stage.until(async () => assert.ok((await stage.call('GET', stage.id)).info.clusterReceipts));
    const clone = await stage.call('POST', stage.id, {name: stage.id, notePath: stage.id});
    for (const {info} of [JSON.parse(await stage.call('GET', `export/${stage.id}`)), await stage.call('GET', clone)]) {
      assert.equal(info.clusterReceipts, undefined);
    }
  },
};

async function playLane(lane) {
  const [program, look, list] = lane.split(':');
  const parts = list.split(',');
  const cases = Object.keys(CASES).filter((name) => parts.some((part) => part === 'cases' || name.includes(part)))
    .filter((name) => name !== (look === 'new' ? ONLY_CLASSIC : ONLY_NEW));
  const seeds = parts.filter((part) => /^\d/.test(part)).map((part) => part.split('-').map(Number))
    .flatMap(([from, to = from]) => Array.from({length: to - from + 1}, (_, i) => from + i));
  assert.ok(cases.length + seeds.length > 0, `${list} names no seed and no case`);
  /* Another login loads the whole interface again. */
  seeds.sort((x, y) => (castOf(x).second === 'ann') - (castOf(y).second === 'ann'));
  const [cluster, plain] = [new BrowserStage(), new BrowserStage()];
  stages.push(cluster, plain);
  try {
    await cluster.start(clusterUrls.split(','), program, look === 'classic');
    if (seeds.length > 0) {
      await plain.start([plainUrl], program, look === 'classic');
    }
    for (const part of [...cases, ...seeds]) {
      const log = [];
      const start = performance.now();
      const name = () => `${program} ${look} ${part} (${Math.round((performance.now() - start) / 1000)} s)`;
      try {
        await (CASES[part]?.(cluster) ?? playSeed(part, cluster, plain, log, STEPS));
        console.log(`passed ${name()}`);
      } catch (error) {
        process.exitCode = 1;
        const details = [...log, error.stack, 'cluster', ...await cluster.giveUp(), ...CASES[part] ? [] : ['plain', ...await plain.giveUp()]];
        console.log([`FAILED ${name()}`, ...details].join('\n  '));
      }
    }
    if (seeds.length > 0) {
      const usual = await plain.failedRequests();
      const more = (await cluster.failedRequests()).filter((request) => !usual.includes(request));
      process.exitCode ||= Number(more.length > 0);
      console.log(`${more.length > 0 ? 'FAILED' : 'passed'} ${program} ${look} requests that fail only in the cluster: [${more}]; on plain: [${usual}]`);
    }
  } finally {
    await Promise.all([cluster.stop(), plain.stop()]);
  }
}

process.on('SIGTERM', () => {
  stages.forEach((stage) => stage.kill());
  process.exit(1);
});
await Promise.all(lanes.map(playLane));
