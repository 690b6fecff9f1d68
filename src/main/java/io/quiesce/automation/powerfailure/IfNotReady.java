package io.quiesce.automation.powerfailure;

import java.util.Optional;
import java.util.stream.Stream;

/** What an approval in advance does if the shutdown's plan has warnings or is blocked. */
public enum IfNotReady {
    /** A warning or a block waits for a person. */
    ASK("ask", "If the plan has warnings or is blocked, the shutdown waits for an answer."),
    /** Silent nodes are left out, and warnings are accepted unless they are about clients, guests or unflushed data. */
    GO_ON("go-on", "If the plan has warnings or is blocked, the shutdown continues where it can.");

    private final String word;
    private final String sentence;

    IfNotReady(String word, String sentence) {
        this.word = word;
        this.sentence = sentence;
    }

    public static Optional<IfNotReady> of(String word) {
        return Stream.of(values()).filter(each -> each.word.equals(word)).findFirst();
    }

    /** The value in requests and in the database. */
    public String word() {
        return word;
    }

    public String sentence() {
        return sentence;
    }
}
