package io.quiesce.automation.notifications;

import java.util.Collection;
import java.util.List;
import java.util.TreeSet;

/** One mail or one webhook call, and the names of the groups that it reaches. */
record NotificationRoute(NotificationChannel channel, List<String> groups) {

    public static NotificationRoute of(NotificationChannel channel, Collection<String> groups) {
        return new NotificationRoute(channel, List.copyOf(new TreeSet<>(groups)));
    }

    public NotificationRoute {
        groups = List.copyOf(groups);
    }

    public String word() {
        return channel == NotificationChannel.MAIL ? "mail" : "webhook";
    }

    @Override
    public String toString() {
        return String.join(", ", groups) + " by " + word();
    }
}
