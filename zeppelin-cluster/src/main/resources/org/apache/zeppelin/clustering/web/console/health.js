// SPDX-License-Identifier: Apache-2.0
// Is all well? The server writes the sentences, except those about its own silence.
import {h} from './dom.js';
import {ROOT} from './bar.js';
import {icon} from './icons.js';
import {age, duration} from './words.js';

const OLD_SECONDS = 30;

/** Returns the statements about the cluster, the most urgent first. */
export function statements({status, problem, silence}) {
  if (problem === 'no majority') {
    return [{
      level: 'error',
      title: 'Nobody can log in: the server reaches no majority of the servers.',
      effect: 'Nothing can be saved or run. Work goes on by itself when enough servers are back.',
      steps: ['For the diagnosis, run “zeppelin-cluster status” on a server, as Zeppelin’s user.', 'Start the missing servers, or repair the network.']
    }];
  }
  if (problem === 'logged out') {
    return [{level: 'warning', title: 'You are not logged in.', effect: 'This page shows the cluster after your login.', link: 'Log in to Zeppelin'}];
  }
  if (problem && problem !== 'silent') {
    return [{level: 'warning', title: 'This page cannot show the state of the cluster.', effect: problem}];
  }
  if (problem) {
    const known = status ? ` The lists show what was known ${duration(silence)} ago.` : '';
    // A load balancer does not tell which server is silent. The diagnosis of an outage stays.
    return [...status && !status.majority ? status.health : [], {
      level: 'warning',
      title: `This page has had no answer for ${duration(silence)}.`,
      effect: `The page tries again every few seconds. You can also open it on another server.${known}`
    }];
  }
  if (!status) {
    return [];
  }
  // Without a majority, the server's own sentence says how old the lists are.
  const old = status.majority && status.asOf && age(status.asOf) > OLD_SECONDS;
  return old
    ? [...status.health, {level: 'info', title: `The lists show what was known ${duration(age(status.asOf))} ago.`, effect: ''}]
    : status.health;
}

const statement = ({level, title, effect, steps, link}) =>
  h('div', {class: `health ${level}`},
    icon(level),
    h('div', null,
      h('h2', null, title),
      effect && h('p', null, effect),
      link && h('p', null, h('a', {href: `${ROOT}?then=cluster${location.hash}`}, link)),
      steps && steps.length > 0 && h('ol', null, steps.map(step => h('li', null, step)))));

const BACKUP = /^The last good backup of (.+) is (.+) old\.$/;

/** Good news besides the verdict, such as backups, is one small line. */
export function health(all) {
  const calm = all.slice(1).filter(({level}) => level === 'ok');
  const backups = calm.filter(({title}) => BACKUP.test(title)).map(({title}) => title.replace(BACKUP, '$2 ago on $1'));
  return [
    all.filter(one => !calm.includes(one)).map(statement),
    calm.length > 0 && h('p', {class: 'quiet calm', title: [...new Set(calm.map(({effect}) => effect))].join(' ')},
      backups.length > 0 && `Last good backup: ${backups.join(', ')}. `,
      calm.filter(({title}) => !BACKUP.test(title)).map(({title}) => `${title} `))
  ];
}
