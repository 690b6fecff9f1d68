/**
 * Starts the application. This package wires the beans, starts the lab if there is no inventory, and explains in a
 * sentence why a start failed.
 *
 * <p>No other package may know this one.
 *
 * <ul>
 *   <li>First Flyway makes the tables of Quiesce, then the engine takes its name in the database. Last, Camunda makes
 *       its own tables.
 *   <li>All these tables are in one schema. If Camunda's tables are there first, Flyway counts them as version 0 and
 *       goes on from there.
 * </ul>
 */
@NullMarked
package io.quiesce.app.start;

import org.jspecify.annotations.NullMarked;
