// SPDX-License-Identifier: Apache-2.0
// The bar of Zeppelin, with the links that users know from there.
import {h} from './dom.js';
import {icon} from './icons.js';
import {switchTheme} from './theme.js';

/** Zeppelin's start page. The page of the cluster is at api/cluster/console/ below it. */
export const ROOT = '../../../';

export const noteLink = note => h('a', {href: `${ROOT}#/notebook/${encodeURIComponent(note.id)}`, title: note.path}, name(note));

export const name = note => (note.path || note.id).split('/').pop();

/** Notes in different folders can have the same name, so a question gives the path. */
export const fullName = note => note.path || note.id;

export const folder = note => (note.path || '').split('/').slice(0, -1).filter(Boolean).join(' / ');

export const bar = user =>
  h('header', null,
    h('a', {class: 'brand', href: ROOT}, 'Zeppelin'),
    h('nav', {'aria-label': 'Zeppelin'},
      h('a', {href: ROOT}, 'Notebook'),
      h('a', {href: `${ROOT}#/jobmanager`}, 'Job'),
      h('a', {href: './', 'aria-current': 'page'}, 'Cluster')),
    h('button', {class: 'theme', 'aria-label': 'Switch between light and dark', onclick: switchTheme}, icon('theme')),
    h('span', {class: 'user'}, user));
