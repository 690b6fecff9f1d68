/** Sends a notification by mail or webhook, and holds the settings that say who gets it. */
@NullMarked
package io.quiesce.automation.notifications.channels;

import org.jspecify.annotations.NullMarked;
