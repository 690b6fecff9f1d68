package io.quiesce.automation.notifications;

import io.quiesce.core.basics.ContinuationLines;
import io.quiesce.core.facts.TimeFormat;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.stream.Collectors;

/** Builds the sentences of a notification. The caller must escape them as the receiver requires. */
final class NotificationText {

    private NotificationText() {}

    /** Returns one line that begins with the cluster and the node, if any. A phone shows only the start of a title. */
    static String title(Notification notification) {
        String node = notification.node().isEmpty() ? "" : "/" + notification.node();
        return notification.cluster().isEmpty()
                ? sentence(notification)
                : oneLine(notification.cluster() + node) + ": " + sentence(notification);
    }

    /** Returns the question or the event as a sentence. Adds no full stop, because titles use the sentence too. */
    static String sentence(Notification notification) {
        String what = oneLine(notification.what());
        return switch (notification.kind()) {
            case QUESTION ->
                question(
                        notification.question().isEmpty() ? what : oneLine(notification.question()),
                        notification.stage());
            case STUCK -> "\"%s\" %s".formatted(what, stuck(notification.stage()));
            case END -> "\"%s\" has ended: %s".formatted(oneLine(notification.runbook()), what);
            case ALARM, MESSAGE, TEST -> what;
        };
    }

    private static String question(String asked, NotificationStage stage) {
        return switch (stage) {
            case FIRST -> asked;
            case AGAIN -> withFullStop(asked) + " Nobody has answered yet";
            case OVER -> withFullStop(asked) + " No answer is needed any more";
        };
    }

    /** Adds a full stop, unless the sentence already ends with one or with a question or exclamation mark. */
    static String withFullStop(String sentence) {
        return sentence.matches("(?s).*[.!?]") ? sentence : sentence + ".";
    }

    private static String stuck(NotificationStage stage) {
        return switch (stage) {
            case FIRST -> "is stuck and needs attention";
            case AGAIN -> "is still stuck and needs attention";
            case OVER -> "is no longer stuck";
        };
    }

    /** Returns the details of the notification by label, without the blank ones. */
    static Map<String, String> facts(Notification notification) {
        Map<String, String> facts = new LinkedHashMap<>();
        if (notification.kind() != NotificationKind.TEST) {
            facts.put("Cluster", notification.cluster());
            facts.put("Node", notification.node());
            facts.put("Runbook", notification.runbook());
            facts.put("Started by", notification.startedBy());
            facts.put("Reason", notification.reason());
            facts.put(
                    notification.kind() == NotificationKind.END ? "Ended" : "Since",
                    TimeFormat.text(notification.since()));
        }
        facts.put(
                notification.kind() == NotificationKind.STUCK ? "Who can help" : "Who may answer",
                String.join(", ", notification.mayAnswer()));
        facts.put("Taken by", notification.takenBy());
        facts.put("Details", notification.detail());
        facts.values().removeIf(String::isBlank);
        return facts;
    }

    /** Returns the facts, one per line. */
    static String lines(Notification notification) {
        return facts(notification).entrySet().stream()
                .map(fact -> fact.getKey() + ": " + ContinuationLines.marked(fact.getValue()))
                .collect(Collectors.joining("\n"));
    }

    /** Returns the label of the link. */
    static String linkLabel(Notification notification) {
        return notification.kind() == NotificationKind.QUESTION && notification.stage() != NotificationStage.OVER
                ? "Answer here"
                : "Open in Quiesce";
    }

    /** Replaces line breaks and other control characters with spaces. They would end a mail header. */
    static String oneLine(String text) {
        return text.replaceAll("[\\p{Cc}\\u2028\\u2029]+", " ").strip();
    }

    static String cut(String text, int longest) {
        return text.length() <= longest ? text : text.substring(0, longest - 1) + "…";
    }
}
