package io.quiesce.automation.notifications.message;

import java.util.Collection;
import java.util.List;
import java.util.TreeSet;

/** One mail or one webhook call, and the names of the groups that it reaches. */
public record NoticeRoute(NoticeChannel channel, List<String> groups) {

    public static NoticeRoute of(NoticeChannel channel, Collection<String> groups) {
        return new NoticeRoute(channel, List.copyOf(new TreeSet<>(groups)));
    }

    public NoticeRoute {
        groups = List.copyOf(groups);
    }

    public String word() {
        return channel == NoticeChannel.MAIL ? "mail" : "webhook";
    }

    @Override
    public String toString() {
        return String.join(", ", groups) + " by " + word();
    }
}
