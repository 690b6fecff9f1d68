/** Silences the alerts of nodes in Alertmanager while a run has them out of service. */
@NullMarked
package io.quiesce.automation.silences;

import org.jspecify.annotations.NullMarked;
