package io.quiesce.stacks.vxvm.probes;

import io.quiesce.core.basics.SecretMask;
import io.quiesce.core.command.CommandResult.Exited;
import io.quiesce.core.command.Reading;
import io.quiesce.core.command.Section;
import io.quiesce.core.command.Sections;
import io.quiesce.core.command.UnreadableOutputException;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Supplier;

/** Parses sections one by one and collects the failures, so that one attempt reveals them all. Not thread-safe. */
final class SectionReader {

    private final Probes probes;
    private final Sections sections;
    private final String what;
    private final Set<String> problems = new LinkedHashSet<>();
    private boolean hasUnknownForm;

    SectionReader(Probes probes, Sections sections, String what) {
        this.probes = probes;
        this.sections = sections;
        this.what = what;
    }

    Section part(String name) {
        return Probes.only(sections, what, name);
    }

    /** Returns empty, and keeps the reason, if the parser refuses. */
    <T> Optional<T> attempt(Supplier<T> parser) {
        try {
            return Optional.of(parser.get());
        } catch (UnreadableOutputException unreadable) {
            hasUnknownForm = true;
            problems.add(String.valueOf(unreadable.getMessage()));
            return Optional.empty();
        }
    }

    <T> Optional<T> parse(String name, Function<List<String>, T> parser) {
        return parse(part(name), parser);
    }

    /** Like {@link #attempt}, for a program that must have exited with 0. */
    <T> Optional<T> parse(Section section, Function<List<String>, T> parser) {
        if (!section.ok()) {
            refuse(section);
            return Optional.empty();
        }
        return attempt(() -> parser.apply(section.lines()));
    }

    void refuse(Section failed) {
        refuse(probes.failureOf(sections, failed));
    }

    void refuse(String reason) {
        problems.add(SecretMask.KNOWN.hide(reason));
    }

    List<String> problems() {
        return List.copyOf(problems);
    }

    /**
     * Builds the result, unless a section has failed.
     *
     * @throws UnreadableOutputException with all failures, if one of them is an unknown format
     */
    <T> Reading<T> result(Exited exited, Supplier<T> value) {
        if (hasUnknownForm) {
            throw new UnreadableOutputException(problems());
        }
        return problems.isEmpty()
                ? new Reading.Read<>(value.get())
                : new Reading.NotRead<>(String.join("; ", problems), exited);
    }
}
