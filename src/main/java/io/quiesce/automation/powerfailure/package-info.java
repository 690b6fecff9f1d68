/**
 * Shutdowns that two people approve before the power fails, since nobody may be there when it does.
 *
 * <p>A report only updates a row. {@code BatteryLoop} then repeats three things until that row is settled:
 * {@code SituationReader} gathers the facts, the pure {@code BatteryPolicy} returns the next move, and
 * {@code BatteryMoves} makes it. A move raises the row's version in its own transaction, so only one of several
 * engines makes it.
 *
 * <p>The pre-flight checks read the hosts' uptime themselves, so that no plan is approved between two probes of the
 * loop.
 */
@NullMarked
package io.quiesce.automation.powerfailure;

import org.jspecify.annotations.NullMarked;
