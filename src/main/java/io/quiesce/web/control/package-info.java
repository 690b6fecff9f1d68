/**
 * What people do besides answering a run: start one from its form, abort, retry, release a cluster lock or an edited
 * runbook. It also deletes old runs.
 */
@NullMarked
package io.quiesce.web.control;

import org.jspecify.annotations.NullMarked;
