package io.quiesce.automation.notifications;

import java.util.List;

/**
 * What became of a message that a server accepted, by mail address. All lists are empty for a webhook, whose address is
 * secret.
 *
 * @param refused the addresses that the mail server refused permanently
 * @param deferred the addresses that it refused for now, as greylisting does
 */
record Receipt(List<String> accepted, List<String> refused, List<String> deferred) {

    static final Receipt OF_WEBHOOK = new Receipt(List.of(), List.of(), List.of());

    /** Returns the addresses in brackets, for the transcript; empty for a webhook. */
    public String addresses() {
        if (accepted.isEmpty()) {
            return "";
        }
        String refusal = refused.isEmpty() ? "" : "; the mail server refused " + String.join(", ", refused);
        return " (%s%s)".formatted(String.join(", ", accepted), refusal);
    }

    /** Says why the mail has to be sent again. Call it only if an address was deferred. */
    public String deferral() {
        return "the mail server deferred " + String.join(", ", deferred);
    }
}
