// SPDX-License-Identifier: Apache-2.0
import {h} from './dom.js';
import {icon} from './icons.js';
import {age, duration} from './words.js';

/** The time on the clock, to compare with logs. Other days also have their date. */
function clock(time) {
  const date = new Date(time);
  const today = date.toDateString() === new Date().toDateString();
  return h('time', {datetime: time, title: `${duration(age(time))} ago`},
    date.toLocaleTimeString([], {hourCycle: 'h23', hour: '2-digit', minute: '2-digit', second: '2-digit'}),
    !today && [h('br'), h('small', null, date.toLocaleDateString([], {month: 'short', day: 'numeric'}))]);
}

/** What happened in the cluster, the newest first. */
export function events({status, matches, limit, rest}) {
  const rows = [...status.events].sort((a, b) => b.id - a.id).map(event =>
    h('li', {id: `event ${event.id} ${event.text}`}, clock(event.time), icon('dot'), h('p', null, event.text))).filter(matches);
  return [h('ol', {class: 'events'}, limit(rows)), rest(rows, 'Nothing has happened yet.')];
}
