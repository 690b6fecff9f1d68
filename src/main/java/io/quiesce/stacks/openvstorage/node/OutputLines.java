package io.quiesce.stacks.openvstorage.node;

import io.quiesce.core.command.Section;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Separates the facts in a program's output from the comments, separators and warnings around them. */
public final class OutputLines {

    private static final Pattern NOISE = Pattern.compile(
            "[-=*_+~\\s]*|[-=*]{3,} .* [-=*]{3,}|#.*|(?i:(\\S+: )*\\w*(warning|notice|note):.*)|(sudo|ERROR: ld\\.so): .*");

    private OutputLines() {}

    /** Whether the line is blank, a comment, a separator, a banner, or a warning of a shell or a library. */
    public static boolean isNoise(String line) {
        return NOISE.matcher(line.strip()).matches();
    }

    /** Returns the lines that are not noise, stripped. */
    public static List<String> withoutNoise(List<String> lines) {
        return lines.stream().filter(line -> !isNoise(line)).map(String::strip).toList();
    }

    /** Returns the line that has this form; empty if the probe failed, or if no line or several different ones have it. */
    static Optional<Matcher> findOnlyMatch(Section section, Pattern form) {
        List<Matcher> found = withoutNoise(section.lines()).stream()
                .distinct()
                .map(form::matcher)
                .filter(Matcher::matches)
                .toList();
        return section.ok() && found.size() == 1 ? Optional.of(found.get(0)) : Optional.empty();
    }
}
