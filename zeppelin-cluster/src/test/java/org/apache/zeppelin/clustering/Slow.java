// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering;

/**
 * A test that takes several seconds, or a class that starts a Raft cluster for each test. It runs
 * in {@code .ci/run}, and with {@code mvn verify -Pfull}. Never for planted defects.
 */
@ForJava11
public interface Slow {}
