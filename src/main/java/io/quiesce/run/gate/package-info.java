/**
 * Decides whether a command may reach a node. Begin with {@link io.quiesce.run.gate.CommandGate}.
 *
 * <p>A step has no other way to a node than the runner of its run, and that runner is the gate:
 * {@code app.start.Runners} assembles it, and {@code PackageRulesTest} keeps SSH from all other packages. The gate
 * trusts:
 *
 * <ul>
 *   <li>the database: the plan, who approved it, and which runs are read-only. A person approves a plan, or has
 *       approved it in advance, as part of a series or for a power failure;
 *   <li>the kind of a command. A step in Java could call a change a read-only command, and so could the author of a
 *       diagram, whose line the plan then shows as read-only;
 *   <li>the implementations of the five interfaces of this package, which need the deployed diagrams or the hosts.
 * </ul>
 *
 * <p>It does not trust process variables, the selection of nodes, or the code that fills in placeholders. A row that
 * the planner has left out or got wrong ends in a refusal.
 */
@NullMarked
package io.quiesce.run.gate;

import org.jspecify.annotations.NullMarked;
