// SPDX-License-Identifier: Apache-2.0

/**
 * Reports the outcomes of runs to people and programs: as JSON, as numbers for the metrics, and to
 * a webhook. Nothing here changes a run.
 */
package org.apache.zeppelin.clustering.runs.report;
