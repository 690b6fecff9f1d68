/**
 * Deploys the shipped runbooks and the watched folder, checks every deployment whichever way it comes, and records
 * deleted history.
 */
@NullMarked
package io.quiesce.runbooks.deploy;

import org.jspecify.annotations.NullMarked;
