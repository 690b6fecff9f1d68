/** The content of a notification and its wording, whichever channel carries it. */
@NullMarked
package io.quiesce.automation.notifications.message;

import org.jspecify.annotations.NullMarked;
