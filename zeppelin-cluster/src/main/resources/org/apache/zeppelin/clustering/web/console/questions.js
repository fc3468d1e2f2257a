// SPDX-License-Identifier: Apache-2.0
// What each action does, and to whom. Nothing is changed without one of these questions.
import {h} from './dom.js';
import {Refused, call, named, path} from './api.js';
import {ROOT, name} from './bar.js';
import {ask, choice} from './dialogs.js';
import {followLog} from './log.js';
import {scope, usersOf} from './processes.js';
import {action} from './table.js';
import {count, list} from './words.js';

const MOST_NAMES = 3;
const STOPS = 'nobody can save or run anything.';

/** The web interface of a server. */
export const addressOf = server => `${location.protocol}//${server.host}:${server.port}${new URL(ROOT, location.href).pathname}`;

const title = process => {
  const who = scope(process);
  return who === 'all users' ? process.setting : `${process.setting} for ${who}`;
};

function losses(process) {
  const users = usersOf(process);
  const notes = (process.notes || []).map(name);
  const few = names => names.length > 0 && names.length <= MOST_NAMES;
  const who = few(users) ? list(users) : few(notes) ? `Users of ${list(notes)}` : 'Its users';
  return [
    `${who} ${users.length === 1 ? 'loses' : 'lose'} the variables in it.`,
    process.runs > 0 ? `${count(process.runs, 'running paragraph')} will be cancelled.` : 'Nothing runs in it now.'
  ];
}

/** Says what happens if one more server with a vote fails, when so many vote and so many of them work. */
function afterwards(voters, working) {
  const spare = working - (Math.floor(voters / 2) + 1);
  return spare < 0 ? `Then ${STOPS}` : spare === 0 ? `If another server fails then, ${STOPS}` : 'If another server fails then, work goes on.';
}

/** Lists the API tokens, and offers to create or revoke one. */
function tokens() {
  const present = h('div', {class: 'tokens', 'aria-live': 'polite'}, h('p', null, 'Loading the tokens.'));
  let created;
  const dialog = ask({
    title: 'API tokens',
    content: [
      present,
      h('label', null, 'Name of a new token',
        h('input', {class: 'field', name: 'name', required: true, maxlength: 100, autofocus: true, autocomplete: 'off'})),
      h('label', null, 'Days until it expires', h('input', {class: 'field', name: 'days', type: 'number', required: true, min: 1, value: 30})),
      h('p', null, 'A program with this token can call the REST API as you.')],
    yes: 'Create token', no: 'Close',
    send: async form => created = (await call('POST', 'tokens', {name: form.get('name').trim(), days: form.get('days')})).body
  }, () => ask({
    title: 'Copy your token',
    content: [
      h('p', null, 'It cannot be shown again. Send it in the header ', h('code', null, 'Authorization: Bearer TOKEN'), '.'),
      h('label', null, 'Token', h('textarea', {class: 'field', name: 'token', readonly: true}, created.token))]
  }).querySelector('textarea').select());

  function revoke(token) {
    dialog.close();
    ask({
      title: `Revoke “${token.name}” of ${token.user}?`,
      lines: ['Programs with this token lose their access.'],
      yes: 'Revoke token', harm: true, did: `“${token.name}” is revoked.`,
      send: () => call('DELETE', path('tokens', token.id))
    }, tokens);
  }

  const item = token => h('li', null,
    h('b', null, token.name), ` of ${token.user}, `, h('code', null, token.id),
    token.valid ? `, expires ${new Date(token.expires).toLocaleString()} ` : ', not valid any more ',
    action('Revoke', () => revoke(token)));
  call('GET', 'tokens')
    .then(({body}) => body.length > 0 ? h('ul', null, body.map(item)) : h('p', null, 'There are no tokens.'))
    .catch(error => h('p', {class: 'problem'}, error instanceof Refused ? error.message : 'The tokens cannot be listed. Reload the page.'))
    .then(content => present.replaceChildren(content));
}

/** Lists the users who are locked out, and offers to add one or to lift a lock-out. */
function lockOuts(refresh) {
  const present = h('div', {class: 'tokens', 'aria-live': 'polite'}, h('p', null, 'Loading the lock-outs.'));
  let report;
  const dialog = ask({
    title: 'Lock out a user',
    lines: [
      'The logins and API tokens of the user end, and new logins are refused.',
      'The schedules pause, running paragraphs are cancelled, and the user’s own processes stop.'],
    content: [
      h('label', null, 'Name of the user', h('input', {class: 'field', name: 'user', required: true, autofocus: true, autocomplete: 'off'})),
      h('label', {class: 'pick'}, h('input', {type: 'checkbox', name: 'deleteCredentials'}),
        h('b', null, 'Delete the stored credentials'), h('span', null, 'Lifting the lock-out does not bring them back.')),
      present],
    yes: 'Lock out', no: 'Close', harm: true,
    send: async form => report =
      (await call('POST', 'lockouts', {user: form.get('user'), deleteCredentials: form.has('deleteCredentials')})).message
  }, () => {
    const [first, ...lines] = report.split('\n');
    ask({title: first, lines});
    refresh();
  });

  function lift(user) {
    dialog.close();
    ask({
      title: `Let ${user} in again?`,
      lines: ['The user can log in, and the schedules run again.'],
      content: h('label', {class: 'pick'}, h('input', {type: 'checkbox', name: 'expired'}),
        h('b', null, 'The earlier cookies have expired'), h('span', null, 'Only logins with Kerberos or Knox need this confirmation.')),
      yes: 'Lift the lock-out',
      send: form => call('DELETE', `lockouts/-?${new URLSearchParams({name: user, cookiesExpired: form.has('expired')})}`)
    }, () => lockOuts(refresh));
  }

  const item = user => h('li', null, h('b', null, user), ' is locked out. ', action('Lift', () => lift(user)));
  call('GET', 'lockouts?only=refused')
    .then(({body}) => body.length > 0 ? h('ul', null, body.map(item)) : h('p', null, 'Nobody is locked out.'))
    .catch(error => h('p', {class: 'problem'}, error instanceof Refused ? error.message : 'The lock-outs cannot be listed. Reload the page.'))
    .then(content => present.replaceChildren(content));
}

export function questions(status, names, refresh) {
  const {servers = []} = status;
  const voters = servers.filter(server => server.role === 'voter');
  const works = server => server.state !== 'OFFLINE';
  const question = (content, ...request) => ask({...content, send: () => call(...request)}, refresh);

  return {
    stop: process => question({
      title: `Stop ${title(process)}?`,
      lines: [...losses(process), 'It starts again when somebody runs a paragraph that needs it.'],
      yes: `Stop ${title(process)}`, harm: true
    }, 'POST', named('processes', process.interpreterGroupId, '/stop')),

    restart: process => question({
      title: `Restart ${title(process)}?`,
      lines: [...losses(process), 'It starts again at once, on the server with the most room.'],
      yes: `Restart ${title(process)}`, harm: true
    }, 'POST', named('processes', process.interpreterGroupId, '/restart')),

    keep: process => question({
      title: `Keep ${title(process)}?`,
      lines: ['Its idle time starts again. The process keeps its variables and its memory.'],
      yes: `Keep ${title(process)}`
    }, 'POST', named('processes', process.interpreterGroupId, '/keep')),

    move(process) {
      const others = servers.filter(server => server.state === 'ONLINE' && server.id !== process.server);
      ask({
        title: `Let another server manage ${title(process)}?`,
        lines: ['The process keeps running on its machine. Nobody loses anything.'],
        content: others.length === 0 ? h('p', null, 'There is no other server that works.') : h('fieldset', null,
          h('legend', null, 'Server'),
          others.map((server, i) => choice('server', server.id, i === 0, names(server.id)))),
        yes: others.length > 0 && 'Change the server',
        send: form => call('POST', named('processes', process.interpreterGroupId, '/move'), {server: form.get('server')})
      }, refresh);
    },

    drain(server) {
      const own = status.processes.filter(process => process.server === server.id);
      const others = list(servers.filter(other => other.state === 'ONLINE' && other !== server).map(other => names(other.id)), 'or');
      ask({
        title: `Drain ${names(server.id)}?`,
        lines: [
          `Its ${count(server.noteCount || 0, 'open note')} will move to ${others}. Users do not notice. A note in which something runs moves when that has ended.`,
          server.stop?.verdict === 'unsafe' ? `Do not stop it afterwards: ${server.stop.reason}.`
            : 'This page then says when you can stop it. If it will not come back, choose “Remove” before the stop.'],
        content: h('fieldset', null,
          h('legend', null, own.length === 0 ? 'What happens to its processes?' : `What happens to its processes (${list(own.map(title))})?`),
          choice('processes', 'stay', true, 'They go on', 'To restart Zeppelin while the machine stays on. Nobody loses anything.'),
          choice('processes', 'restart', false, 'They end, and start again on another server',
            'To switch the machine off, or to remove the server. Each ends when nothing runs in it. Its users lose their variables.')),
        yes: `Drain ${names(server.id)}`, did: `The drain of ${names(server.id)} has begun.`,
        send: form => call('POST', path('servers', server.id, 'drain'), {processes: form.get('processes')})
      }, refresh);
    },

    cancelDrain: server => question({
      title: `Cancel the drain of ${names(server.id)}?`,
      lines: [`${names(server.id)} accepts notes and processes again.`, 'What has already moved stays where it is.'],
      yes: 'Cancel the drain', did: `The drain of ${names(server.id)} is cancelled.`
    }, 'DELETE', path('servers', server.id, 'drain')),

    lead: server => question({
      title: `Make ${names(server.id)} the leader?`,
      lines: [`${names(server.id)} leads the cluster instead of ${names((servers.find(one => one.leader) || {}).id)}.`, 'Users notice nothing.'],
      yes: `Make ${names(server.id)} the leader`, did: `${names(server.id)} is the leader.`
    }, 'POST', 'leader', {server: server.id}),

    remove(server) {
      const rest = servers.filter(other => other.role && other !== server);
      // A listener gets the vote of the removed server.
      const voting = [...voters.filter(other => other !== server), ...rest.filter(other => other.role === 'listener' && works(other))]
        .slice(0, voters.length);
      question({
        title: `Remove ${names(server.id)} from the cluster?`,
        lines: [
          `${list(rest.map(other => names(other.id)))} will remain. ${afterwards(voting.length, voting.filter(works).length)}`,
          `${names(server.id)} serves nobody any more, even if it comes back. To use it again, move its directory zeppelin.cluster.dir aside and add it.`,
          server.id === status.server && 'This page comes from that server. Open it on another one afterwards.',
          `Then ${works(server) ? 'stop its Zeppelin, and ' : ''}take it out of the load balancer and zeppelin.cluster.addr.`],
        yes: `Remove ${names(server.id)}`, harm: true, did: `${names(server.id)} is removed.`
      }, 'DELETE', path('servers', server.id));
    },

    add() {
      const members = servers.filter(server => server.role).map(server => server.id);
      ask({
        title: 'Add a server',
        content: [
          h('ol', null,
            h('li', null, 'Install Zeppelin and zeppelin-cluster on the new machine, as on the others.'),
            h('li', null, 'Set zeppelin.cluster.addr there to the members, followed by the new server: ', h('code', null, `${members.join(',')},NEW:6000`)),
            h('li', null, 'Start Zeppelin there. It waits until you add it here.')),
          h('label', null, 'Address of the new server',
            h('input', {class: 'field', name: 'address', required: true, placeholder: 'host:port', pattern: '.+:[0-9]+', autofocus: true, autocomplete: 'off'})),
          h('p', null, 'Users notice nothing.')],
        yes: 'Add server', did: 'The server is added. It serves users as soon as it has joined.',
        send: form => call('POST', 'servers', {address: form.get('address').trim()})
      }, refresh);
    },

    tokens,

    lockOuts: () => lockOuts(refresh),

    message: () => ask({
      title: 'Message to all users',
      content: [
        h('label', null, 'Message',
          h('textarea', {class: 'field', name: 'text', required: true, maxlength: 500, autofocus: true, placeholder: 'host2 restarts at 18:00. You can keep working.'})),
        h('p', null, 'It appears at once in all open browsers.')],
      yes: 'Show message',
      send: form => call('POST', 'notice', {text: form.get('text').trim()})
    }, refresh),

    removeMessage: () => question({
      title: 'Remove the message?',
      lines: ['Users who have it on their screen may keep it until they close it.'],
      yes: 'Remove the message'
    }, 'DELETE', 'notice'),

    serverLog(server) {
      const text = h('pre', {tabindex: 0, 'aria-label': 'Log'});
      const dialog = ask({title: `Log of ${names(server.id)}, live`, content: text});
      dialog.classList.add('wide');
      dialog.addEventListener('close', followLog(path('servers', server.id, 'log'), text));
    }
  };
}
