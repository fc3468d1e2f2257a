/* SPDX-License-Identifier: Apache-2.0 */
/* What two people and a REST client do with a note, and what must hold afterwards. A stage plays it: that of
 * stage.mjs with models, and that of the system tests with real browsers and servers. Its pages are "a" and "b". */

import assert from 'node:assert/strict';
import {Random} from './random.mjs';

const CODE = '%sample echo 0\n';
const FORM = '%md ${value=0}';

/** Who has page "b", and whether the note is personalised. */
export function castOf(seed) {
  return {second: ['bob', 'ann', undefined][seed % 3], personal: seed % 4 === 0};
}

const content = ({name, paragraphs}) => [name, ...paragraphs.map(({title, text, value}) => [title, text, value])];
const withoutValues = ({name, paragraphs}) => ({name, paragraphs: paragraphs.map(({title, text}) => ({title, text}))});
const wordsOf = (value) => [value].flat(9).join(' ').split(/\s+/);

class Trial {
  constructor(seed, cluster, plain, log) {
    Object.assign(this, castOf(seed), {cluster, plain, log, random: new Random(seed), number: 200});
    this.pages = this.second ? ['a', 'b'] : ['a'];
  }

  both(work) {
    return Promise.all([this.cluster, this.plain].map(work));
  }

  /** Each action has a number of its own as its text. `at` is the index of its paragraph in the view. */
  choose(kinds, {paragraphs}, without = []) {
    const {random} = this;
    const present = paragraphs.filter((each, at) => !without.includes(at));
    for (;;) {
      const kind = random.pick(kinds);
      const paragraph = random.pick([random.pick(present), present[0]]);
      const form = paragraph.value !== undefined;
      const fits = {
        form,
        /* In personalised mode, a plain Zeppelin answers a title with the old text for the other person. */
        title: paragraph.title && (form || !this.personal || this.second !== 'bob'),
        /* It also answers a rename, and an insertion by REST, with the shared note. */
        rename: !form && !this.personal,
        remove: !form && present.filter(({value}) => value === undefined).length > 1,
      }[kind] ?? !form;
      if (fits) {
        const separator = ['type', 'paste', 'append'].includes(kind) ? random.pick([' ', '\n', '']) : '';
        const inside = paragraph.text?.split('\n').length > 2 && random.below(3) === 0;
        return {kind, at: paragraphs.indexOf(paragraph), text: separator + this.number++, inside};
      }
    }
  }

  async play(stage, actor, action, view) {
    const {id, text} = view.paragraphs[action.at];
    if (stage === this.cluster) {
      this.log.push(`${actor} ${JSON.stringify(action)}`);
    }
    if (actor === 'rest') {
      await stage.rest(action.kind === 'append' ? {kind: 'set', id, text: text + action.text} : {...action, id});
    } else if (action.kind === 'regret') {
      await stage.act(actor, {...action, id, kind: 'paste'});
      await stage.act(actor, {id, kind: 'undo'});
    } else {
      await stage.act(actor, {...action, id});
    }
  }

  /** Zeppelin's page sends its text when the user leaves the editor. */
  async rest(stage) {
    await Promise.all(this.pages.map((page) => stage.act(page, {kind: 'leave'})));
    await stage.settle();
  }

  async everything(stage) {
    const users = this.personal ? [undefined, 'ann', 'bob'] : [undefined];
    const views = [];
    for (const user of users) {
      views.push(await stage.saved(user));
    }
    return [...views, ...await Promise.all(this.pages.map((page) => stage.view(page)))];
  }

  async compare() {
    await this.both((stage) => this.rest(stage));
    /* A plain Zeppelin leaks form values into the shared note, and from there into the copy of a user without a page. */
    const leaks = (at) => this.personal && (at === 0 || (at === 2 && this.second !== 'bob'));
    await this.cluster.until(async () => assert.deepEqual(...await this.both(async (stage) =>
      (await this.everything(stage)).map((view, at) => JSON.stringify(content(leaks(at) ? withoutValues(view) : view))))));
    for (const page of this.pages) {
      assert.equal(await this.cluster.notices(page), '');
    }
  }

  /** Without faults and concurrent changes, the note and the pages equal those on a plain server. */
  async withoutFaults(steps) {
    let redrawn = false;
    for (let step = 0; step < steps; step++) {
      const actor = this.random.pick([...this.pages, ...this.pages, ...this.pages, ...this.personal ? [] : ['rest']]);
      /* On a plain server, two pages answer a text from REST with patches that double it. */
      const kinds = actor === 'rest' ? ['insert', 'remove', ...this.second ? [] : ['append']]
        : ['type', 'type', 'paste', 'undo', 'undo', 'form', 'form', 'title', 'insert', 'up', 'down', 'remove', 'rename'];
      if (actor === 'rest') {
        await this.both((stage) => this.rest(stage));
      }
      const views = await this.both((stage) => stage.view('a'));
      /* A plain page loses its undo history when it draws the note anew. */
      const action = this.choose(kinds.map((kind) => kind === 'undo' && redrawn ? 'regret' : kind), views[0]);
      redrawn ||= actor === 'rest' || action.kind === 'rename';
      await this.both(async (stage, i) => {
        await this.play(stage, actor, action, views[i]);
        await stage.settle();
      });
    }
    await this.compare();
  }

  async cut(page) {
    const how = this.random.pick(['closed', 'closed', 'deaf', 'mute']);
    this.log.push(`${page} ${how}`);
    await this.cluster.cut(page, how);
  }

  /** During an outage, one person's actions give the note that they give online, unless the page has refused one. */
  async alone(steps) {
    const {cluster, plain} = this;
    const views = await this.both((stage) => stage.view('a'));
    let kinds = ['type', 'type', 'paste', 'regret', 'form', 'form', 'title', 'insert', 'up', 'down', 'remove', 'rename'];
    const removed = [];
    const accepted = [];
    let places = 0;
    const refused = async () => {
      const notices = await cluster.notices('a');
      assert.match(notices, places > 1 ? /^$|^Zeppelin has not executed your request "(insert|move)/ : /^$/);
      return notices !== '';
    };
    await this.cut('a');
    for (let step = 0; step < steps; step++) {
      const action = this.choose(kinds, views[0], removed);
      const {kind, at} = action;
      if ((kind === 'up' && at === 0) || (kind === 'down' && at === views[0].paragraphs.length - 1)) {
        continue;
      }
      places += Number(['insert', 'up', 'down', 'remove'].includes(kind));
      removed.push(kind === 'remove' ? at : -1);
      /* A form is disabled until its run has ended. */
      kinds = kinds.filter((each) => each !== 'form' || kind !== 'form');
      await this.play(cluster, 'a', action, views[0]);
      accepted.push(action);
    }
    const online = async () => {
      /* Only the first change of the order can be made on a page that shows none. */
      const first = accepted.find(({kind}) => ['insert', 'up', 'down', 'remove'].includes(kind));
      const kept = accepted.filter((each) => each === first || !['insert', 'up', 'down'].includes(each.kind));
      for (const action of kept) {
        await this.play(plain, 'a', action, views[1]);
        await plain.settle();
      }
      return kept.length < accepted.length;
    };
    const [incomplete] = await Promise.all([online(), cluster.mend('a')]);
    assert.equal(await refused(), incomplete, 'a refusal');
    await this.compare();
  }

  /** With two people and outages, no text vanishes, and no word appears that nobody has typed. */
  async together(steps) {
    const {cluster, random, personal} = this;
    if (!this.second) {
      await cluster.join('b', 'bob');
      this.pages = ['a', 'b'];
    }
    /* In personalised mode, each person sees an own copy, and Zeppelin mixes the shared one. */
    const visible = async () => (await this.everything(cluster)).slice(Number(personal));
    const typed = new Set([...wordsOf((await visible()).map(content)), '%sample', '%md', '']);
    let kept = content(await (personal ? cluster.view('a') : cluster.saved())).flat().join(' ').match(/\d{3}/g) ?? [];
    const away = random.pick([['a'], ['a'], ['a', 'b']]);
    const ran = new Set();
    const removed = new Set();
    for (const page of away) {
      await this.cut(page);
    }
    for (let step = 0; step < steps; step++) {
      const actor = random.below(6) === 0 && !personal ? 'rest' : this.pages[step % 2];
      const view = await (actor === 'rest' ? cluster.saved() : cluster.view(actor));
      const action = this.choose(actor === 'rest' ? ['append', 'insert'] : ['type', 'type', 'type', 'paste', 'regret',
        'title', 'insert', 'down', ...ran.has(actor) ? [] : ['form'], ...personal ? [] : ['remove']], view);
      const {kind, at, text, inside} = action;
      const old = view.paragraphs[at];
      const replaced = {title: old.title, form: old.value, remove: `${old.title} ${old.text}`}[kind] ?? '';
      kept = kept.filter((number) => !replaced.includes(number));
      if (actor === 'rest' || ['type', 'paste', 'form'].includes(kind) || (kind === 'title' && !removed.has(actor + old.id))) {
        kept.push(text.trim());
      }
      removed.add(kind === 'remove' && actor + old.id);
      ran.add(kind === 'form' && actor);
      const line = old.text?.split('\n').at(inside && actor !== 'rest' ? 1 : -1);
      [...text].forEach((key, i) => wordsOf([text, line + text.slice(0, i + 1)]).forEach((word) => typed.add(word)));
      await this.play(cluster, actor, action, view);
      await cluster.settle();
    }
    await Promise.all(away.map((page) => cluster.mend(page)));
    await this.rest(cluster);
    const notices = await cluster.notices('a') + await cluster.notices('b');
    this.log.push(notices);
    await cluster.until(async () => {
      const views = await visible();
      const all = JSON.stringify(views.map(content));
      assert.deepEqual(wordsOf(views.map(content)).filter((word) => !typed.has(word)), [], `invented words in ${all}`);
      const handedBack = notices.match(/was not saved\. \d+/g);
      assert.equal(kept.filter((number) => !`${all} ${handedBack}`.includes(number)).join(), '', `lost text in ${all}`);
      const texts = ({paragraphs}) => paragraphs.map(({title, text, value}) => [title, value ?? text]);
      views.forEach((view) => personal || assert.deepEqual(texts(view), texts(views[0])));
    });
  }
}

/** @param {string[]} log gets the actions */
export async function playSeed(seed, cluster, plain, log, steps) {
  const trial = new Trial(seed, cluster, plain, log);
  await trial.both((stage) => stage.open([
    {title: '101', text: `${CODE}102\n103`}, {title: '104', text: FORM, value: '105', hidden: true},
    {title: '106', text: `${CODE}107\n108`}], trial));
  for (const part of ['withoutFaults', 'alone', 'together']) {
    log.push(part);
    await trial[part](steps);
  }
}

/** Opens a note of two people with this paragraph and another one, and plays the case. */
function situation(first, play, personal = false) {
  return async (stage) => {
    await stage.open([{title: 'one', ...first}, {title: 'two', text: `${CODE}2`}], {second: 'bob', personal});
    const ids = (await stage.view('a')).paragraphs.map(({id}) => id);
    const act = (page) => async (kind, text, at = 0) => {
      await stage.act(page, {kind, text, id: ids[at]});
      await stage.settle();
    };
    const has = (expected, at = 0) => stage.until(async () => {
      for (const view of [await stage.view('a'), ...personal ? [] : [await stage.saved(), await stage.view('b')]]) {
        assert.deepEqual(view.paragraphs[at], {...view.paragraphs[at], ...expected});
      }
    });
    await play({stage, a: act('a'), b: act('b'), has, id: ids[0]});
  };
}

export const SITUATIONS = {
  'undo leaves the line of a colleague': situation({text: `${CODE}1`}, async ({a, b, has}) => {
    await a('type', ' 2');
    await b('type', '\n3');
    await a('undo');
    await has({text: `${CODE}1 2\n3`});
  }),

  'two dates give no third': situation({text: `${CODE}2024-01-15`}, async ({stage, a, has, id}) => {
    await stage.cut('a', 'slow');
    await a('type', '\b6');
    await stage.rest({kind: 'set', id, text: `${CODE}2024-01-25`});
    await stage.mend('a');
    await has({text: `${CODE}2024-01-25\n2024-01-16`});
    assert.match(await stage.notices('a'), /both versions/);
  }),

  'personalised Markdown stays open': situation({text: '%md 1', hidden: true}, async ({stage, a, has}) => {
    await a('open');
    await a('type', '0');
    await a('typeOn', '123456789');
    await has({text: '%md 10123456789'});
    await stage.cut('a', 'closed');
    await a('typeOn', ' 1');
    await stage.mend('a');
    await a('typeOn', '2');
    await has({text: '%md 10123456789 12'});
  }, true),

  'two limits are a conflict, which nobody runs unseen': situation({text: `${CODE}echo limit=100`}, async ({stage, a, b, has, id}) => {
    await stage.cut('a', 'closed');
    await a('type', '0');
    await b('type', '\b\b\b200');
    await b('leave');
    await stage.mend('a');
    await has({text: `${CODE}echo limit=200\necho limit=1000`});
    await a('typeOn', '0');
    await b('run');
    assert.match(await stage.notices('b'), /both versions.*was not run/s);
    assert.equal(await stage.result(id), '');
    await stage.rest({kind: 'run', id});
    await stage.until(async () => assert.match(await stage.result(id), /two versions/));
    await stage.settle();
    assert.match(await stage.notices('a'), /both versions/);
    await a('run');
    await stage.until(async () => assert.match(await stage.result(id), /limit=10000/));
  }),

  'a removal spares what a colleague has written': situation({text: ''}, async ({stage, a, b, has}) => {
    await stage.cut('a', 'closed');
    await a('remove');
    await b('type', '12');
    await b('leave');
    await stage.mend('a');
    await has({text: '12'});
    assert.match(await stage.notices('a'), /not executed.*changed the paragraph/);
  }),

  'an edit spares title and form value': situation({text: `${CODE}\${value=0} 1`, value: '1'}, async ({stage, a, b, has}) => {
    await stage.act('b', {kind: 'close'});
    await stage.settle();
    await stage.cut('a', 'closed');
    await a('type', ' 2');
    await a('leave');
    await stage.join('b', 'bob');
    await b('title', '3');
    await b('fill', '4');
    await b('title', '5');
    await stage.mend('a');
    await has({text: `${CODE}\${value=0} 1 2`, title: '5', value: '4'});
    assert.equal(await stage.notices('a'), '');
  }),

  'typing goes on in its paragraph after a rename': situation({text: `${CODE}1`}, async ({stage, a, has}) => {
    await stage.cut('a', 'closed');
    await a('rename', '7');
    await a('type', ' 3', 1);
    await stage.mend('a');
    await a('typeOn', '45');
    await has({text: `${CODE}2 345`}, 1);
    assert.equal((await stage.saved()).name, '7');
  }),

  'a reader is told only of the connection': situation({text: `${CODE}1`}, async ({stage, a}) => {
    await stage.cut('a', 'closed');
    await stage.until(async () => assert.match(await stage.status('a'), /^The connection to Zeppelin is lost/));
    await a('type', '2');
    await stage.until(async () => assert.match(await stage.status('a'), /^Your changes are not saved yet/));
    await stage.mend('a');
  }),

  'three starts give one execution, and a cancelled one gives none': situation({text: ''}, async ({stage, a, has}) => {
    const code = stage.recorder();
    await a('paste', code);
    await stage.cut('a', 'closed');
    for (const [kind, text] of [['type', '1'], ['run'], ['cancel'], ['type', '2'], ['run'], ['run'], ['run']]) {
      await a(kind, text);
    }
    await stage.mend('a');
    await has({text: `${code}12`});
    await stage.until(async () => assert.deepEqual(stage.recorded(), ['12']));
  }),
};
