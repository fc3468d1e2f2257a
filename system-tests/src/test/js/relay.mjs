/* SPDX-License-Identifier: Apache-2.0 */

import {once} from 'node:events';
import {connect, createServer} from 'node:net';

/** The network between one browser and one server. */
export class Relay {
  /** @param {string} [url] of the server; without one, each connection is closed */
  static async to(url) {
    const relay = new Relay();
    const server = createServer({noDelay: true}, (browser) => relay.accept(browser, url && new URL(url)));
    await once(server.listen(0, '127.0.0.1').unref(), 'listening');
    return Object.assign(relay, {port: server.address().port, sockets: new Set(), held: []});
  }

  accept(browser, url) {
    if (!url || (this.fault && this.fault !== 'slow')) {
      browser.destroy();
      return;
    }
    const server = connect({host: url.hostname, port: url.port, noDelay: true});
    for (const [from, to] of [[browser, server], [server, browser]]) {
      this.sockets.add(from.unref());
      from.on('error', () => from.destroy());
      from.on('close', () => {
        this.sockets.delete(from);
        if (this.fault === 'slow') {
          this.held.push(() => to.end());
        } else if (this.fault !== 'mute') {
          to.end();
        }
      });
      from.on('data', (data) => {
        if (this.fault === 'slow') {
          this.held.push(() => to.write(data));
        } else if (!this.fault || (this.fault === 'deaf' && to === server)) {
          to.write(data);
        }
      });
    }
  }

  /** @param {'closed' | 'deaf' | 'mute' | 'slow'} [fault] deaf loses the answers, mute all data, and slow holds it up */
  set(fault) {
    if (fault === 'closed' || ['deaf', 'mute'].includes(this.fault)) {
      this.sockets.forEach((socket) => socket.destroy());
    }
    this.fault = fault;
    this.held.splice(0).forEach((deliver) => deliver());
  }
}
