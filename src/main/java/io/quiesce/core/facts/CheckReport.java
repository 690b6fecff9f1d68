package io.quiesce.core.facts;

import io.quiesce.core.facts.CheckResult.Item;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Builds the {@link CheckResult} of a check that is written in Java. */
public final class CheckReport {

    private static final int MAX_LINES = 50;

    private final String name;
    private final String subject;
    private final List<Item> objects = new ArrayList<>();
    private final List<Item> nodes = new ArrayList<>();
    private final List<String> lines = new ArrayList<>();
    private @Nullable Remedy remedy;
    private @Nullable String advice;

    /** @param subject the node that the result is about, or the cluster */
    public CheckReport(String name, String subject) {
        this.name = name;
        this.subject = subject;
    }

    /** Names a thing that the result is about. */
    public CheckReport object(String object, String detail) {
        objects.add(new Item(object, detail));
        return this;
    }

    /** @param cell a few words for the node's cell on the pages */
    public CheckReport node(String node, String cell) {
        nodes.add(new Item(node, cell));
        return this;
    }

    /** Adds a line of detail, which the pages fold away. The first 50 lines are kept. */
    public CheckReport line(String text) {
        lines.add(text);
        return this;
    }

    public CheckReport remedy(Remedy offered) {
        remedy = offered;
        return this;
    }

    public CheckReport advice(String text) {
        advice = text;
        return this;
    }

    public CheckResult build(CheckStatus status, String sentence) {
        String output = lines.stream().limit(MAX_LINES).map(Finding::abridged).collect(Collectors.joining("\n"));
        return new CheckResult(name, subject, status, sentence, objects, nodes, remedy, advice, output);
    }
}
