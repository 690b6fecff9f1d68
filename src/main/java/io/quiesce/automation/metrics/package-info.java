/**
 * Provides a monitoring system with metrics that people act on, and reports whether this engine is alive and may change
 * hosts.
 *
 * <p>It changes nothing.
 *
 * <ul>
 *   <li>A metric has few labels, each with few values. Runs, people, reasons and host output are never labels.
 *       Prometheus keeps a series for each value that it has ever seen.
 *   <li>The code names each metric exactly as people write it in rules and dashboards. It uses the client library
 *       because Micrometer changes names.
 *   <li>Engines that share a database all report the same counts. Rules must take the maximum, never the sum.
 * </ul>
 */
@NullMarked
package io.quiesce.automation.metrics;

import org.jspecify.annotations.NullMarked;
