/**
 * The pages of runs and their API: where a run is, what it did, and what people decided.
 *
 * <p>It must not be able to send a command. It acts on request, for example to answer a question, to start, abort or
 * retry a run, or to release a cluster. On its own it only removes runs that are older than a setting allows.
 *
 * <ul>
 *   <li>A live page shows what the database says, not what this engine does. Another engine may work on the run.
 *   <li>Each event holds the whole state of the run, as {@code /runs/<run>/live} does. So a page that lost its
 *       connection needs no earlier events.
 *   <li>A hidden page closes its connection. A browser opens only six to one server, and people have more tabs than
 *       that.
 *   <li>Times that only grow with the clock, such as how long a step takes, are counted in the browser. Otherwise
 *       every poll would find a change.
 *   <li>The HTML record of a run contains the script of the live page. So the filed record looks like what people
 *       saw.
 * </ul>
 */
@NullMarked
package io.quiesce.web;

import org.jspecify.annotations.NullMarked;
