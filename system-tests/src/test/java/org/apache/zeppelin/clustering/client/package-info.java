// SPDX-License-Identifier: Apache-2.0
/**
 * How all tests, trials and benchmarks reach a server: {@link
 * org.apache.zeppelin.clustering.client.Caller} for REST, and {@link
 * org.apache.zeppelin.clustering.client.Line} for the websocket.
 */
package org.apache.zeppelin.clustering.client;
