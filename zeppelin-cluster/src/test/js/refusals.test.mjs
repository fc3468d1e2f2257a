/* SPDX-License-Identifier: Apache-2.0 */

import assert from 'node:assert/strict';
import test from 'node:test';
import {tellRefusedSettings} from './script.mjs';

function told(method, path, status, response) {
  class Request extends EventTarget {
    open(...parameters) {
      this.opened = parameters;
    }
  }
  const sentences = [];
  tellRefusedSettings(Request.prototype, (sentence) => sentences.push(sentence));
  const request = Object.assign(new Request(), {status, response});
  request.open(method, `http://host/zeppelin/api/${path}`);
  request.dispatchEvent(new Event('loadend'));
  assert.deepEqual(request.opened, [method, `http://host/zeppelin/api/${path}`]);
  return sentences.join();
}

test('the page tells why an interpreter setting was not saved', () => {
  assert.match(told('PUT', 'interpreter/setting/sh', 400, '{"message":"300 potatoes"}'), /has failed.*300 potatoes/);
  assert.match(told('POST', 'interpreter/setting', 502, '<html>'), /status 502/);
  assert.match(told('PUT', 'interpreter/setting/sh', 0, ''), /no server has answered/);
});

test('other requests are left to Zeppelin', () => {
  assert.equal(told('PUT', 'interpreter/setting/sh', 200, '{}'), '');
  assert.equal(told('GET', 'interpreter/setting/sh', 404, '{}'), '');
  assert.equal(told('PUT', 'interpreter/setting/restart/sh', 500, '{}'), '');
  assert.equal(told('PUT', 'notebook/A', 500, '{}'), '');
});
