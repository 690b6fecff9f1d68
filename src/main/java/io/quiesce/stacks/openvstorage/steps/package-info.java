/**
 * The service tasks of the runbooks for Open vStorage, and the records that they keep. There is one record of a
 * shutdown, one of a health check and one of the tries to start RabbitMQ.
 *
 * <p>The package builds on the rest of this stack and on the shared steps. Outside this stack, only {@code app} uses
 * it.
 *
 * <p>Behaviour that may surprise:
 *
 * <ul>
 *   <li>A person is asked twice about a volume that cannot be flushed: in the plan, and again at the flush. Consent
 *       to a plan of two hundred lines is no consent to go on without one volume.
 *   <li>The plan for one node has the same form as the plan for the whole environment. So the same phases stop the
 *       guests, flush the volumes and power off the node.
 *   <li>An operator who switches a node on by hand need not say so. The run polls the node while it asks, and the
 *       question disappears when the node is there. The answer <i>wait</i> gives the node more time.
 *   <li>A node may be switched on through a BMC that is not verified as its own. Switching on the wrong host is usually
 *       harmless, and a node that comes up alone verifies its BMC. Power is never cut through an unverified BMC. A BMC
 *       known to be another node's is not even used to switch on.
 *   <li>A restart whose plan is rejected ends as <i>abandoned</i>. The environment is down, and stays down in both
 *       cases. A rejected shutdown has an end of its own, because the environment still runs.
 *   <li><i>Accept</i> and <i>abandon</i> lead a health check to the same end, and the record keeps the difference.
 *       In the first check of a restart, <i>abandon</i> ends the restart too.
 * </ul>
 */
@NullMarked
package io.quiesce.stacks.openvstorage.steps;

import org.jspecify.annotations.NullMarked;
