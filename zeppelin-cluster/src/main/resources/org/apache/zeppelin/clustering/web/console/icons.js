// SPDX-License-Identifier: Apache-2.0
import {h} from './dom.js';

const PATHS = {
  ok: 'M8 0a8 8 0 1 0 0 16A8 8 0 0 0 8 0ZM7 11.7 3.4 8.1l1.2-1.2L7 9.3l4.4-4.4 1.2 1.2Z',
  warning: 'M8 .8q.7 0 1.1.7l6.7 12q.7 1.6-1.2 1.9H1.4Q-.5 15.1.2 13.5l6.7-12Q7.3.8 8 .8ZM7.2 5.5V10h1.6V5.5Zm0 5.7V13h1.6v-1.8Z',
  error: 'M4.7 0h6.6L16 4.7v6.6L11.3 16H4.7L0 11.3V4.7ZM4.6 5.7 6.9 8l-2.3 2.3 1.1 1.1L8 9.1l2.3 2.3 1.1-1.1L9.1 8l2.3-2.3-1.1-1.1L8 6.9 5.7 4.6Z',
  info: 'M8 0a8 8 0 1 0 0 16A8 8 0 0 0 8 0ZM7.2 3.5h1.6v1.7H7.2Zm0 3h1.6v6H7.2Z',
  drain: 'M8 0a8 8 0 1 0 0 16A8 8 0 0 0 8 0ZM7.2 4h1.6v4.9L10.7 7l1.1 1.1L8 12 4.2 8.1 5.3 7l1.9 1.9Z',
  wait: 'M8 0a8 8 0 1 0 0 16A8 8 0 0 0 8 0ZM7.2 3.5h1.6v4.2l2.9 1.7-.8 1.4-3.7-2.2Z',
  message: 'M2 1h12q2 0 2 2v7q0 2-2 2H8l-4 3.5V12H2q-2 0-2-2V3q0-2 2-2Zm2 3v1.5h8V4Zm0 3.2v1.5h5V7.2Z',
  run: 'M3 2v12l11-6Z',
  skip: 'M1 3v10l7-5Zm7 0v10l7-5Z',
  stop: 'M3 3h10v10H3Z',
  next: 'M5 2 3.6 3.4 8.2 8l-4.6 4.6L5 14l6-6Z',
  dot: 'M8 4a4 4 0 1 0 0 8 4 4 0 0 0 0-8Z',
  theme: 'M8 0a8 8 0 1 0 0 16A8 8 0 0 0 8 0Zm0 1.5v13a6.5 6.5 0 0 1 0-13Z'
};

export const icon = (name, kind = '') =>
  h('svg', {class: `ic ${kind}`, viewBox: '0 0 16 16', 'aria-hidden': 'true'}, h('path', {d: PATHS[name]}));
