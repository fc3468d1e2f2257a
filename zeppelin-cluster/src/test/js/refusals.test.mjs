/* SPDX-License-Identifier: Apache-2.0 */

import assert from 'node:assert/strict';
import test from 'node:test';
import {guardCalls, tellRefusedLogins, tellRefusedSettings} from './script.mjs';

function told(method, path, status, response) {
  class Request extends EventTarget {
    open(...parameters) {
      this.opened = parameters;
    }
  }
  const sentences = [];
  tellRefusedSettings(Request.prototype, (sentence) => sentences.push(sentence));
  tellRefusedLogins(Request.prototype, (sentence) => sentences.push(sentence));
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

test('a login that fails for another reason than its password says so', () => {
  assert.match(told('POST', 'login', 403, '<h2>User eve is locked out. An administrator can</h2>'), /^You are locked out/);
  assert.match(told('POST', 'login', 503, '{"message":"no majority"}'), /has failed.*no majority/);
  assert.equal(told('POST', 'login', 403, '{"status":"FORBIDDEN","message":""}'), '');
  assert.equal(told('POST', 'login', 200, '{"body":{"principal":"x is locked out"}}'), '');
  assert.equal(told('POST', 'login/logout', 500, '{}'), '');
});

test('other requests are left to Zeppelin', () => {
  assert.equal(told('PUT', 'interpreter/setting/sh', 200, '{}'), '');
  assert.equal(told('GET', 'interpreter/setting/sh', 404, '{}'), '');
  assert.equal(told('PUT', 'interpreter/setting/restart/sh', 500, '{}'), '');
  assert.equal(told('PUT', 'notebook/A', 500, '{}'), '');
});

test("a request to Zeppelin's server that is not admitted goes nowhere", () => {
  const sent = [];
  class Request {
    open(...parameters) {
      sent.push(parameters.join(' '));
    }
  }
  const link = () => ({
    set href(target) {
      const {host, pathname} = new URL(target, 'http://host/');
      Object.assign(this, {host, pathname});
    },
  });
  const fetch = (target) => sent.push(target.url ?? target);
  const page = {location: {host: 'host'}, document: {createElement: link}, XMLHttpRequest: Request, fetch};
  guardCalls(page, (method, path) => method === 'GET' || path !== '/api/n');
  new Request().open('PUT', 'api/n', true);
  new Request().open('GET', 'api/n', true);
  page.fetch('/api/n', {method: 'POST'});
  page.fetch({url: 'http://host/api/n', method: 'DELETE'});
  page.fetch('/api/n');
  page.fetch('http://other/api/n', {method: 'POST'});
  assert.deepEqual(sent, ['PUT about:invalid true', 'GET api/n true', 'about:invalid', 'about:invalid', '/api/n', 'http://other/api/n']);
});
