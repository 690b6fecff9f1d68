package io.quiesce.core.command;

import io.quiesce.core.command.CommandResult.Exited;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The output of several probes in one command. Each probe prints a header {@code @name exit-code}. A bar precedes each
 * output line, so that no output can be mistaken for a header. A final {@code @end 0} proves that nothing is missing.
 */
public record Sections(List<Section> all) {

    /** Shell functions that every sectioned script begins with. */
    public static final String PRELUDE = """
            bars() { while IFS= read -r line; do printf '|%s\\n' "$line"; done; }
            section() {
              name=$1; shift
              out=$("$@" 2>&1); rc=$?
              printf '@%s %s\\n' "$name" "$rc"
              [ -z "$out" ] || printf '%s\\n' "$out" | bars
            }
            """;

    /** The last line of every sectioned script. */
    public static final String END = "printf '@end 0\\n'\n";

    private static final Pattern HEADER = Pattern.compile("@([a-z][a-z0-9-]*) (\\d{1,3})");

    public Sections {
        all = List.copyOf(all);
    }

    public static Sections read(String what, Exited exited) {
        List<Section> sections = new ArrayList<>();
        List<String> lines = new ArrayList<>();
        Optional<Matcher> header = Optional.empty();
        for (String line : exited.out().lines()) {
            if (line.startsWith("|") && header.isPresent()) {
                lines.add(line.substring(1));
                continue;
            }
            Matcher next = HEADER.matcher(line);
            if (!next.matches()) {
                throw new UnreadableOutputException(what, line, "a section's header or a line of a section");
            }
            header.ifPresent(h -> sections.add(section(h, lines)));
            lines.clear();
            header = Optional.of(next);
        }
        header.ifPresent(h -> sections.add(section(h, lines)));
        if (sections.isEmpty() || !sections.getLast().name().equals("end")) {
            String output = exited.err().text().isBlank()
                    ? exited.out().text()
                    : exited.err().text();
            throw new UnreadableOutputException(what, output.strip(), "an answer that is complete up to '@end 0'");
        }
        return new Sections(sections);
    }

    /** Strips {@link #PRELUDE} and {@link #END} from a script for display. Returns any other line unchanged. */
    public static String probes(String script) {
        return script.startsWith(PRELUDE) && script.endsWith(END)
                ? script.substring(PRELUDE.length(), script.length() - END.length())
                : script;
    }

    private static Section section(Matcher header, List<String> lines) {
        return new Section(header.group(1), Integer.parseInt(header.group(2)), List.copyOf(lines));
    }

    public Optional<Section> find(String name) {
        return all.stream().filter(s -> s.name().equals(name)).findFirst();
    }

    public List<Section> every(String name) {
        return all.stream().filter(s -> s.name().equals(name)).toList();
    }

    public Section get(String what, String name) {
        return find(name)
                .orElseThrow(() -> new UnreadableOutputException(what, all.toString(), "a section '" + name + "'"));
    }
}
