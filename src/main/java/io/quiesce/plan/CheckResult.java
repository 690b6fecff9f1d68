package io.quiesce.plan;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * What one check found.
 *
 * @param name the check's label, such as {@code MON quorum}
 * @param subject the node that the result is about, or the cluster
 * @param sentence the first line of the output
 * @param objects what the result is about, such as OSDs or clients; consent covers their names
 * @param nodes what the check says about single nodes, by their inventory names
 * @param advice what a person should do, or what the remedy will do
 * @param output all that the check printed, abridged
 */
public record CheckResult(
        String name,
        String subject,
        CheckStatus status,
        String sentence,
        List<Item> objects,
        List<Item> nodes,
        @Nullable Remedy remedy,
        @Nullable String advice,
        String output) {

    /** @param detail text for people, which may vary between two results about the same thing; may be empty */
    public record Item(String name, String detail) {}

    public CheckResult {
        objects = List.copyOf(objects);
        nodes = List.copyOf(nodes);
    }

    public static CheckResult of(String name, String subject, CheckStatus status, String sentence) {
        return new CheckResult(name, subject, status, sentence, List.of(), List.of(), null, null, "");
    }
}
