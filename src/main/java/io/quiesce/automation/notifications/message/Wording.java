package io.quiesce.automation.notifications.message;

import io.quiesce.core.basics.FurtherLines;
import io.quiesce.core.facts.TimeFormat;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.stream.Collectors;

/** Builds the sentences of a notification. The caller must escape them as the receiver requires. */
public final class Wording {

    private Wording() {}

    /** Returns one line that begins with the cluster and the node, if any. A phone shows only the start of a title. */
    public static String title(Notice notice) {
        String node = notice.node().isEmpty() ? "" : "/" + notice.node();
        return notice.cluster().isEmpty()
                ? sentence(notice)
                : oneLine(notice.cluster() + node) + ": " + sentence(notice);
    }

    /** Returns the question or the event as a sentence. Adds no full stop, because titles use the sentence too. */
    public static String sentence(Notice notice) {
        String what = oneLine(notice.what());
        return switch (notice.kind()) {
            case QUESTION -> question(notice.question().isEmpty() ? what : oneLine(notice.question()), notice.stage());
            case STUCK -> "\"%s\" %s".formatted(what, stuck(notice.stage()));
            case END -> "\"%s\" has ended: %s".formatted(oneLine(notice.runbook()), what);
            case ALARM, MESSAGE, TEST -> what;
        };
    }

    private static String question(String asked, NoticeStage stage) {
        return switch (stage) {
            case FIRST -> asked;
            case AGAIN -> withFullStop(asked) + " Nobody has answered yet";
            case OVER -> withFullStop(asked) + " No answer is needed any more";
        };
    }

    /** Adds a full stop, unless the sentence already ends with one or with a question or exclamation mark. */
    public static String withFullStop(String sentence) {
        return sentence.matches("(?s).*[.!?]") ? sentence : sentence + ".";
    }

    private static String stuck(NoticeStage stage) {
        return switch (stage) {
            case FIRST -> "is stuck and needs attention";
            case AGAIN -> "is still stuck and needs attention";
            case OVER -> "is no longer stuck";
        };
    }

    /** Returns the details of the notification by label, without the blank ones. */
    public static Map<String, String> facts(Notice notice) {
        Map<String, String> facts = new LinkedHashMap<>();
        if (notice.kind() != NoticeKind.TEST) {
            facts.put("Cluster", notice.cluster());
            facts.put("Node", notice.node());
            facts.put("Runbook", notice.runbook());
            facts.put("Started by", notice.startedBy());
            facts.put("Reason", notice.reason());
            facts.put(notice.kind() == NoticeKind.END ? "Ended" : "Since", TimeFormat.text(notice.since()));
        }
        facts.put(
                notice.kind() == NoticeKind.STUCK ? "Who can help" : "Who may answer",
                String.join(", ", notice.mayAnswer()));
        facts.put("Taken by", notice.takenBy());
        facts.put("Details", notice.detail());
        facts.values().removeIf(String::isBlank);
        return facts;
    }

    /** Returns the facts, one per line. */
    public static String lines(Notice notice) {
        return facts(notice).entrySet().stream()
                .map(fact -> fact.getKey() + ": " + FurtherLines.marked(fact.getValue()))
                .collect(Collectors.joining("\n"));
    }

    /** Returns the label of the link. */
    public static String invitation(Notice notice) {
        return notice.kind() == NoticeKind.QUESTION && notice.stage() != NoticeStage.OVER
                ? "Answer here"
                : "Open in Quiesce";
    }

    /** Replaces line breaks and other control characters with spaces. They would end a mail header. */
    public static String oneLine(String text) {
        return text.replaceAll("[\\p{Cc}\\u2028\\u2029]+", " ").strip();
    }

    public static String cut(String text, int longest) {
        return text.length() <= longest ? text : text.substring(0, longest - 1) + "…";
    }
}
