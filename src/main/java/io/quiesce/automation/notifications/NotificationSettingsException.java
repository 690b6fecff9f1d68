package io.quiesce.automation.notifications;

import java.util.List;

/** The notification settings are invalid. The message lists every fault, one per line, and contains no secret. */
@SuppressWarnings("serial") // thrown at the start of the application and printed; never serialised
public final class NotificationSettingsException extends RuntimeException {

    public NotificationSettingsException(List<String> faults) {
        super(String.join("\n", faults));
    }
}
