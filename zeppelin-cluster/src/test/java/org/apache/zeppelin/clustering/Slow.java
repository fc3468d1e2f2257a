// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering;

/**
 * A test that takes more than five seconds, or a class whose tests together take several times as
 * long. Only {@code mvn verify -Pfull} runs it.
 */
public interface Slow {}
