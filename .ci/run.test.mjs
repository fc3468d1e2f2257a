/* SPDX-License-Identifier: Apache-2.0 */
/* Tests .ci/run in a small repository. Scripts replace Java, Maven and the clock. */

import assert from 'node:assert/strict';
import {execFile, execFileSync} from 'node:child_process';
import fs from 'node:fs';
import os from 'node:os';
import path from 'node:path';
import {describe, it} from 'node:test';
import {fileURLToPath} from 'node:url';

const CI = path.dirname(fileURLToPath(import.meta.url));
const PACKAGE = 'src/test/java/org/apache/zeppelin/clustering';
const OTHERS = ['AIT', 'BIT', 'CIT', 'DIT', 'EIT', 'FIT'];

const GROUPS = `
short verify
always FirstIT SecondIT#one /
storage FirstIT SecondIT#one notes/
faults ${OTHERS.join(' ')}
current SparkIT
:needs-release SparkIT
:uses-release AIT
:alone ${OTHERS.join(' ')} SparkIT
`;

const SKIPS = `
The sample has no Python.
  sample *.python: needs Python
`;

/* Records its class, and plays the script of that class, which gets the number of the try. */
const JAVA = `
name=\${!#}; name=\${name##*.}
printf '%s\\n' "$*" >"$STAGE/$name.arguments"
echo "$name \${SERVER_JAVA_HOME:-own}" >>"$STAGE/javas"
touch "$STAGE/running/$name"
echo "$name" >>"$STAGE/ran"
try=$(grep -cxF "$name" "$STAGE/ran")
ls "$STAGE/running" >"$STAGE/$name.beside.$try"
trap 'rm "$STAGE/running/$name"' EXIT
[[ ! -f $STAGE/$name.sh ]] || source "$STAGE/$name.sh"
`;

const MAVEN = `
[[ " $* " == *' verify '* ]] || exit "\${BUILD_STATUS:-0}"
reports=\${MODULE:-zeppelin-cluster}/target/surefire-reports
mkdir -p "$reports"
printf '%s\\n' '<testsuite>' '  <testcase name="some" classname="x.QuickTest" time="0">' "\${QUICK:-}" \\
  >"$reports"/TEST-org.apache.zeppelin.clustering.notes.QuickTest.xml
echo "\${MAVEN_SAYS:-}"
printf 'no end of line'
`;

/** Shell code that sets the clock to this minute of the run. */
const minute = (number) => `echo ${number * 60} >"$STAGE/next"; mv "$STAGE/next" "$STAGE/clock"`;

/** Shell code that starts a server outside its process group, and never ends. */
const hangUntil = (number) =>
  `setsid tail -f /dev/null & echo $! >>"$STAGE/servers"; ${minute(number)}; wait`;

class Repository {
  constructor(context) {
    this.dir = fs.mkdtempSync(path.join(os.tmpdir(), 'ci-'));
    context.after(() => fs.rmSync(this.dir, {recursive: true, force: true}));
    fs.cpSync(CI, path.join(this.dir, '.ci'), {recursive: true});
    this.write('.ci/groups', GROUPS);
    this.write('.ci/skips', SKIPS);
    this.program('.ci/install', 'echo "$*" >"$STAGE/installed"; exit "${INSTALL_STATUS:-0}"');
    this.program('stage/bin/java', JAVA);
    this.program('stage/bin/mvn', MAVEN);
    this.program('stage/bin/date', 'cat "$STAGE/clock"');
    this.write('stage/clock', '0');
    this.write('stage/ran', '');
    fs.mkdirSync(path.join(this.dir, 'stage/running'));
    for (const name of [...OTHERS, 'FirstIT', 'SecondIT', 'SparkIT']) {
      this.write(`system-tests/${PACKAGE}/real/${name}.java`, '');
    }
    this.write(`zeppelin-cluster/${PACKAGE}/notes/SlowTest.java`, '@Category(Slow.class)');
    this.write(`zeppelin-cluster/${PACKAGE}/notes/QuickTest.java`, '');
    this.git('init', '-q');
    this.commit();
  }

  write(file, text, mode = 0o644) {
    const target = path.join(this.dir, file);
    fs.mkdirSync(path.dirname(target), {recursive: true});
    fs.writeFileSync(target, text, {mode});
  }

  program(file, text) {
    this.write(file, `#!/usr/bin/env bash\n${text}\n`, 0o755);
  }

  git(...words) {
    const author = ['-c', 'user.name=test', '-c', 'user.email=test@localhost'];
    execFileSync('git', [...author, ...words], {cwd: this.dir, stdio: 'pipe'});
  }

  commit() {
    this.git('commit', '-q', '--allow-empty', '--no-gpg-sign', '-m', 'next');
  }

  plays(name, script) {
    this.write(`stage/${name}.sh`, script);
  }

  download(version) {
    const release = `cache/zeppelin-cluster/zeppelin-${version}-bin-all`;
    this.write(`${release}/lib/zeppelin-server-${version}.jar`, '');
    return path.join(this.dir, release);
  }

  lines(file) {
    return fs.readFileSync(path.join(this.dir, 'stage', file), 'utf8').split('\n').filter(Boolean);
  }

  /** Runs the script, checks its exit status, and returns what it has printed. */
  run(status, words = [], variables = {}, script = '.ci/run') {
    const stage = path.join(this.dir, 'stage');
    const env = {
      PATH: `${stage}/bin:/usr/bin:/bin`,
      STAGE: stage,
      XDG_CACHE_HOME: path.join(this.dir, 'cache'),
      ...variables,
    };
    return new Promise((resolve) => {
      execFile('bash', [script, ...words], {cwd: this.dir, env, timeout: 120_000},
        (error, out, err) => resolve({code: error ? error.code : 0, out, err}));
    }).then(({code, out, err}) => {
      assert.equal(code, status, out + err);
      return words.includes('--plan') ? out : out + err;
    });
  }

  async others() {
    return (await this.run(0, ['--plan'])).trim().split('\n').slice(4);
  }

  assertNoServerLives() {
    for (const pid of this.lines('servers')) {
      const file = `/proc/${pid}/cmdline`;
      assert.equal(fs.existsSync(file) ? fs.readFileSync(file, 'utf8') : '', '');
    }
  }
}

describe('.ci/run', {concurrency: 4}, () => {
  it('plans the required jobs first, and runs nothing for a plan', async (t) => {
    const repository = new Repository(t);
    const plan = (await repository.run(0, ['--plan'])).trim().split('\n');
    assert.deepEqual(plan.slice(0, 4), ['verify', 'FirstIT', 'SecondIT#one', 'notes.SlowTest']);
    assert.deepEqual(plan.slice(4).sort(), OTHERS);
    assert.deepEqual(repository.lines('ran'), []);
  });

  it('reaches all classes in five commits, with time for a third', async (t) => {
    const repository = new Repository(t);
    const reached = new Set();
    for (let commit = 0; commit < 5; commit++) {
      (await repository.others()).slice(0, 2).forEach((job) => reached.add(job));
      repository.commit();
    }
    assert.deepEqual([...reached].sort(), OTHERS);
  });

  it('starts no class after 55 minutes, and names the rest', async (t) => {
    const repository = new Repository(t);
    const [first, second, ...rest] = await repository.others();
    repository.plays(first, minute(20));
    repository.plays(second, minute(40));
    repository.plays(rest[0], minute(55));
    const out = await repository.run(0);
    assert.deepEqual(repository.lines('ran').slice(3), [first, second, rest[0]]);
    rest.slice(1).forEach((job) => assert.match(out, new RegExp(`left out, no time: ${job}`)));
    assert.match(out, /left out, needs a release of Zeppelin .*: SparkIT/);
    assert.match(out, /\n9 passed, 0 failed\n$/);
  });

  it('names the required classes for which a machine is too slow', async (t) => {
    const repository = new Repository(t);
    repository.program('.ci/install', minute(30));
    repository.program('.ci/verify', minute(55));
    assert.match(await repository.run(0), /NOT CHECKED, .*: FirstIT SecondIT#one notes.SlowTest\n/);
    repository.write('stage/clock', '0');
    repository.program('.ci/install', minute(55));
    assert.match(await repository.run(1), /RED: there was no time for the build/);
  });

  it('has no deadline for all', async (t) => {
    const repository = new Repository(t);
    OTHERS.forEach((job, index) => repository.plays(job, minute(20 * (index + 1))));
    await repository.run(0, ['all']);
    assert.deepEqual(repository.lines('ran').slice(3), OTHERS);
  });

  it('ends a class that hangs with its servers, and is red if it hangs again', async (t) => {
    const repository = new Repository(t);
    repository.plays('AIT', `if ((try == 1)); then ${hangUntil(35)}; else ${hangUntil(70)}; fi`);
    const out = await repository.run(1, ['faults']);
    assert.match(out, /Ended after 2100 s/);
    assert.match(out, /RED: AIT has failed\n/);
    assert.equal(repository.lines('servers').length, 2);
    repository.assertNoServerLives();
    assert.deepEqual(repository.lines('ran'), ['AIT', ...OTHERS]);
  });

  for (const [said, status, result] of [
    ['', 0, /left out, ended at the time limit of the run/],
    ['failed X.y: wrong', 1, /RED: .IT has failed/],
  ]) {
    it(`ends a late class before 75 minutes, with status ${status}`, async (t) => {
      const repository = new Repository(t);
      const jobs = await repository.others();
      [20, 40, 54].forEach((end, index) => repository.plays(jobs[index], minute(end)));
      repository.plays(jobs[3], `echo '${said}'; ${hangUntil(73)}`);
      assert.match(await repository.run(status), result);
      assert.deepEqual(repository.lines('ran').slice(3), jobs.slice(0, 4));
      repository.assertNoServerLives();
    });
  }

  it('repeats a failed class alone, and prints its first failure last', async (t) => {
    const repository = new Repository(t);
    repository.plays('FirstIT', `
      if ((try == 1)); then
        until [[ -e $STAGE/running/SecondIT#one ]]; do sleep 0.05; done
        logs=$(grep -o 'logs=[^ ]*' <<<"$*"); mkdir "\${logs#*=}/n1"
        echo 'WARN lease lost' >"\${logs#*=}/n1/zeppelin.log"
        echo 'failed FirstIT.race: too early'; exit 1
      fi`);
    repository.plays('SecondIT#one',
      'until grep -qs ^failed ../target/ci/FirstIT.1/output; do sleep 0.05; done; sleep 1');
    const out = await repository.run(0, ['storage']);
    assert.deepEqual(repository.lines('FirstIT.beside.2'), ['FirstIT']);
    assert.match(out, /FirstIT.race: too early[^]*WARN lease lost\n\nFIND THE CAUSE: FirstIT/);
  });

  it('is red after a second failure, and goes on', async (t) => {
    const repository = new Repository(t);
    repository.plays('AIT', 'echo "failed AIT.some: try $try"; exit 1');
    const out = await repository.run(1, ['faults']);
    assert.deepEqual(repository.lines('ran'), ['AIT', ...OTHERS]);
    assert.match(out, /try 1[^]*try 2[^]*RED: AIT has failed/);
  });

  it('repeats only the class that has failed in mvn verify', async (t) => {
    const repository = new Repository(t);
    const failure = {QUICK: '    <failure message="wrong"/>'};
    assert.match(await repository.run(0, ['short'], failure), /FIND THE CAUSE: notes.QuickTest/);
    assert.deepEqual(repository.lines('ran'), ['QuickTest']);
    repository.plays('QuickTest', 'exit 1');
    assert.match(await repository.run(1, ['short'], failure), /RED: notes.QuickTest has failed/);
    await repository.run(1, ['short'], {MAVEN_SAYS: 'There was a timeout in the fork'});
    assert.match(await repository.run(1, ['short'], {...failure, MODULE: 'dev/sample'}), /RED: verify/);
  });

  it('is red for a skip that is not listed', async (t) => {
    const repository = new Repository(t);
    repository.plays('AIT', 'echo "skipped AIT.python: needs Python"');
    assert.match(await repository.run(0, ['faults']), /\nskipped AIT.python: needs Python/);
    repository.download('0.12.1');
    assert.match(await repository.run(1, ['faults']), /RED: AIT has a skip .*: AIT.python/);
    const ignored = '    <skipped message="needs root"/>';
    const assumed = '    <skipped type="x.Violated"><![CDATA[x.Violated: needs root';
    for (const QUICK of [ignored, assumed]) {
      assert.match(await repository.run(1, ['short'], {QUICK}), /RED: .* QuickTest.some: needs root/);
    }
  });

  it('is red if a program cannot be installed, or the build fails', async (t) => {
    const repository = new Repository(t);
    assert.match(await repository.run(1, ['short'], {INSTALL_STATUS: '1'}), /RED: install has/);
    assert.match(await repository.run(1, [], {BUILD_STATUS: '1'}), /RED: build has failed/);
    assert.deepEqual(repository.lines('ran'), []);

    repository.program('stage/bin/apt-get', 'exit 100');
    fs.symlinkSync('/bin/bash', path.join(repository.dir, 'stage/bin/bash'));
    const bare = {PATH: path.join(repository.dir, 'stage/bin')};
    await repository.run(100, ['servers'], bare, path.join(CI, 'install'));
  });

  it('gives the newest downloaded release to the classes that need or use one', async (t) => {
    const repository = new Repository(t);
    await repository.run(2, ['current']);
    const [older, former, newest] = ['0.9.0', '0.12.0', '0.12.1'].map((v) => repository.download(v));
    await repository.run(0);
    assert.deepEqual(repository.lines('installed'), ['build servers release']);
    const options = (job) => repository.lines(`${job}.arguments`)[0];
    assert.ok(options('SparkIT').includes(`-Dcluster.zeppelin=${newest} `));
    assert.ok(options('SparkIT').includes(`rolling=${former},${newest} `));
    assert.ok(options('SparkIT').includes(`stopped=${older},${newest} `));
    assert.ok(options('AIT').includes(`-Dcluster.zeppelin=${newest} `));
    assert.doesNotMatch(options('BIT'), /cluster.zeppelin/);

    await repository.run(0, ['all', `-Dcluster.zeppelin=${former}`]);
    assert.ok(options('BIT').includes(`-Dcluster.zeppelin=${former} `));
    assert.doesNotMatch(options('SparkIT'), /rolling/);
  });

  it('gives an older Java only to the servers of the classes that name it', async (t) => {
    const repository = new Repository(t);
    repository.write('.ci/groups', `${GROUPS}:java-17 AIT\nhadoop BIT\n:java-11 CIT\n`);
    repository.download('0.12.1');
    await repository.run(0, ['faults'], {JAVA_11_HOME: '/11', JAVA_17_HOME: '/17', SERVER_JAVA_HOME: '/8'});
    assert.deepEqual(repository.lines('javas'),
      ['AIT /17', 'BIT /17', 'CIT /11', 'DIT own', 'EIT own', 'FIT own']);
  });

  it('runs a unit test itself on the Java that it names', async (t) => {
    const repository = new Repository(t);
    repository.write('.ci/groups', `${GROUPS}:java-17 notes.SlowTest\n`);
    repository.program('old/bin/java', 'echo "${!#}" >>"$STAGE/old"');
    await repository.run(0, ['storage'], {JAVA_17_HOME: path.join(repository.dir, 'old')});
    assert.deepEqual(repository.lines('old'), ['org.apache.zeppelin.clustering.notes.SlowTest']);
  });

  it('installs the generator only for a run that builds the site', async (t) => {
    const repository = new Repository(t);
    repository.write('.ci/groups', `${GROUPS}installation site\n`);
    repository.program('dev/site.sh', 'echo "dead link"; exit 1');
    assert.match(await repository.run(1, ['installation']), /dead link[^]*RED: site has failed/);
    assert.deepEqual(repository.lines('installed'), ['build servers site']);
    await repository.run(0, ['storage']);
    assert.deepEqual(repository.lines('installed'), ['build servers']);
  });

  it('refuses a class without a group', async (t) => {
    const repository = new Repository(t);
    repository.write(`system-tests/${PACKAGE}/real/NewIT.java`, '');
    assert.match(await repository.run(2), /> NewIT/);
  });
});
