package io.quiesce.core.facts;

import com.fasterxml.jackson.annotation.JsonInclude;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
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
 * @param objectsCut whether the check may have named more objects than the list holds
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
        String output,
        boolean objectsCut,
        @JsonInclude(JsonInclude.Include.NON_EMPTY) List<CheckHint> hints) {

    /** @param detail text for people, which may vary between two results about the same thing; may be empty */
    public record Item(String name, String detail) {}

    public CheckResult {
        objects = List.copyOf(objects);
        nodes = List.copyOf(nodes);
        hints = hints == null ? List.of() : List.copyOf(hints);
    }

    /** A result whose list of objects is complete. */
    public CheckResult(
            String name,
            String subject,
            CheckStatus status,
            String sentence,
            List<Item> objects,
            List<Item> nodes,
            @Nullable Remedy remedy,
            @Nullable String advice,
            String output) {
        this(name, subject, status, sentence, objects, nodes, remedy, advice, output, false, List.of());
    }

    public CheckResult withoutRemedy() {
        return new CheckResult(
                name, subject, status, sentence, objects, nodes, null, advice, output, objectsCut, hints);
    }

    public static CheckResult of(String name, String subject, CheckStatus status, String sentence) {
        return new CheckResult(name, subject, status, sentence, List.of(), List.of(), null, null, "");
    }

    public CheckResult with(CheckStatus other) {
        return new CheckResult(
                name, subject, other, sentence, objects, nodes, remedy, advice, output, objectsCut, hints);
    }

    public CheckResult withAdvice(String other) {
        return new CheckResult(
                name, subject, status, sentence, objects, nodes, remedy, other, output, objectsCut, hints);
    }

    CheckResult withObjects(List<Item> others) {
        return new CheckResult(
                name, subject, status, sentence, others, nodes, remedy, advice, output, objectsCut, hints);
    }

    public CheckResult with(CheckHint hint) {
        List<CheckHint> more =
                Stream.concat(hints.stream(), Stream.of(hint)).distinct().toList();
        return new CheckResult(
                name, subject, status, sentence, objects, nodes, remedy, advice, output, objectsCut, more);
    }

    public boolean has(CheckHint hint) {
        return hints.contains(hint);
    }

    public List<String> objectNames() {
        return objects.stream().map(Item::name).toList();
    }

    /**
     * Whether a person who accepted this result has also accepted a later one of the same check. The sentence does not
     * count, because it often has numbers that vary. Unknown cannot be compared with a known status.
     */
    public boolean covers(CheckResult later) {
        boolean isNoWorse =
                later.status == status || (status == CheckStatus.CRITICAL && later.status == CheckStatus.WARNING);
        return isNoWorse
                && subject.equals(later.subject)
                && !later.objectsCut
                // consent to named objects does not cover a problem that names none
                && objects.isEmpty() == later.objects.isEmpty()
                && Set.copyOf(objectNames()).containsAll(later.objectNames());
    }
}
