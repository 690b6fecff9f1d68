package io.quiesce.openvstorage;

import io.quiesce.command.Command;
import io.quiesce.command.CommandLine;
import io.quiesce.command.CommandResult.Exited;
import io.quiesce.command.CommandRunner;
import io.quiesce.command.Reading;
import io.quiesce.command.Reading.Read;
import io.quiesce.command.Sections;
import io.quiesce.command.Sections.Section;
import io.quiesce.command.Sends;
import io.quiesce.command.Target;
import io.quiesce.command.Unreadable;
import io.quiesce.openvstorage.NodeFacts.Init;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Reads the ends of a node's logs with one command. Upstart and early releases keep logs in files; all other logs come
 * from the journal.
 */
@Sends(value = "journalctl", source = "systemd 252, journalctl(1)", seen = "252")
@Sends(value = "tail", source = "coreutils 9.1, tail(1)", seen = "9.1")
public final class Logs {

    private static final String WHAT = "logs";
    private static final int SECONDS = 20;
    private static final int JOURNAL_LINES = 2_000;

    /** Limit for all logs of a node together. It is below the size at which the runner truncates a stream. */
    private static final int NODE_BYTES = 700 * 1024;

    private static final String JOURNAL =
            """
            journal() {
              found=$(timeout -s KILL 20 journalctl -u "$1" -n "$2" --no-pager) || return
              printf '%s\\n' "$found" | tail -c "$3"
            }
            """;

    private final CommandRunner runner;

    public Logs(CommandRunner runner) {
        this.runner = runner;
    }

    /**
     * Where a log is.
     *
     * @param name what the log is called among those of its node, such as {@code volumedriver/vpool1.log}
     * @param place the path of a file, or the unit in the journal
     */
    record Source(String name, String place, boolean journal) {

        static Source file(String path) {
            return new Source(path.replaceFirst("^/var/log/(?:ovs/)?", ""), path, false);
        }

        static Source journal(String unit) {
            return new Source("journal/" + unit + ".log", unit, true);
        }
    }

    /**
     * The logs of one node.
     *
     * @param texts the end of each log, by name
     * @param missing for each log that could not be read, the reason, by name
     */
    public record Collected(Map<String, String> texts, Map<String, String> missing) {
        public Collected {
            texts = Map.copyOf(texts);
            missing = Map.copyOf(missing);
        }
    }

    /**
     * Collects the logs of the given services, and always those of volumedrivers, DTLs and volumerouter consumer. The
     * Open vStorage procedure asks for those three.
     *
     * @param vpools the names of the cluster's vPools
     * @param services services in trouble; may be empty
     * @param kibPerLog the KiB to read from the end of each log; reduced if there are many logs
     */
    public Reading<Collected> collect(
            Target target, NodeFacts facts, Collection<String> vpools, Collection<String> services, int kibPerLog) {
        Set<Source> sources = new LinkedHashSet<>();
        for (String vpool : ExpectedServices.servedVPools(facts, vpools)) {
            sources.addAll(of(facts, "ovs-volumedriver_" + vpool));
            sources.addAll(of(facts, "ovs-dtl_" + vpool));
        }
        facts.service("ovs-volumerouter-consumer").ifPresent(unit -> sources.addAll(of(facts, unit.name())));
        services.forEach(service -> sources.addAll(of(facts, service)));
        List<Source> all = List.copyOf(sources);
        if (all.isEmpty()) {
            return new Read<>(new Collected(Map.of(), Map.of()));
        }
        int bytes = Math.min(kibPerLog * 1024, NODE_BYTES / all.size());
        StringBuilder script = new StringBuilder(Sections.PRELUDE).append(JOURNAL);
        all.forEach(source -> script.append(lastBytes(source, bytes)));
        Command command = Command.read("logs", script + Sections.END, deadline(all.size()));
        return Reading.readable(
                () -> Reading.of(runner.run(target, command), exited -> new Read<>(collected(exited, all, bytes))));
    }

    /**
     * The last lines of these services' logs, for a person who has to decide about them.
     *
     * @return the lines by service, or why there are none
     */
    public Reading<Map<String, String>> lastLines(
            Target target, NodeFacts facts, Collection<String> services, int lines) {
        if (services.isEmpty()) {
            return new Read<>(Map.of());
        }
        List<Source> sources = new ArrayList<>();
        Map<String, Integer> counts = new LinkedHashMap<>();
        for (String service : new LinkedHashSet<>(services)) {
            List<Source> own = of(facts, service);
            sources.addAll(own);
            counts.put(service, own.size());
        }
        StringBuilder script = new StringBuilder(Sections.PRELUDE);
        sources.forEach(source -> script.append(lastLines(source, lines)));
        Command command = Command.read("last-lines", script + Sections.END, deadline(sources.size()));
        return Reading.readable(
                () -> Reading.of(runner.run(target, command), exited -> new Read<>(byService(exited, counts))));
    }

    /**
     * Returns the locations of a service's logs. An early volumedriver writes its own file besides the init system's
     * log. System V scripts keep no log, so the daemons' own files are used.
     */
    static List<Source> of(NodeFacts facts, String service) {
        List<Source> sources = new ArrayList<>();
        boolean isEarlyRelease = facts.era() == ReleaseEra.CONFIG_FILES;
        if (isEarlyRelease && service.startsWith("ovs-volumedriver_")) {
            sources.add(Source.file("/var/log/ovs/volumedriver/" + vpoolOf(service) + ".log"));
        }
        if (isEarlyRelease && service.startsWith("ovs-dtl_")) {
            sources.add(Source.file("/var/log/ovs/volumedriver/dtl_" + vpoolOf(service) + ".log"));
        }
        if (isEarlyRelease && service.equals("ovs-workers")) {
            sources.add(Source.file("/var/log/ovs/celery.log"));
            sources.add(Source.file("/var/log/ovs/lib.log"));
        }
        if (facts.init() == Init.SYSTEMD) {
            sources.add(Source.journal(service));
            return sources;
        }
        switch (service) {
            case "nginx" -> sources.add(Source.file("/var/log/nginx/error.log"));
            case "memcached" -> sources.add(Source.file("/var/log/memcached.log"));
            case "rabbitmq-server" ->
                sources.add(Source.file(
                        "/var/log/rabbitmq/rabbit@" + facts.hostname().replaceFirst("\\..*", "") + ".log"));
            default -> sources.add(Source.file("/var/log/upstart/" + service + ".log"));
        }
        return sources;
    }

    private static String vpoolOf(String service) {
        return service.substring(service.indexOf('_') + 1);
    }

    private static Duration deadline(int logs) {
        return Duration.ofSeconds(15L + (long) logs * SECONDS);
    }

    private static String lastBytes(Source source, int bytes) {
        String most = Integer.toString(bytes);
        String lines = Integer.toString(JOURNAL_LINES);
        return source.journal()
                ? "section log " + CommandLine.of("journal", source.place(), lines, most) + "\n"
                : section("tail", "-c", most, source.place());
    }

    private static String lastLines(Source source, int lines) {
        String most = Integer.toString(lines);
        return source.journal()
                ? section("journalctl", "-u", source.place(), "-n", most, "--no-pager")
                : section("tail", "-n", most, source.place());
    }

    private static String section(String program, String... arguments) {
        return "section log timeout -s KILL " + SECONDS + " " + CommandLine.of(program, arguments) + "\n";
    }

    private static Collected collected(Exited exited, List<Source> sources, int bytes) {
        List<Section> answers = answers(exited, sources.size());
        Map<String, String> texts = new LinkedHashMap<>();
        Map<String, String> missing = new LinkedHashMap<>();
        for (int i = 0; i < sources.size(); i++) {
            Section answer = answers.get(i);
            if (answer.ok()) {
                texts.put(sources.get(i).name(), wholeLines(answer.text(), bytes));
            } else {
                missing.put(sources.get(i).name(), failure(answer));
            }
        }
        return new Collected(texts, missing);
    }

    /** Drops the first line of a truncated log, because that line is incomplete. */
    private static String wholeLines(String text, int bytes) {
        boolean cut = text.getBytes(StandardCharsets.UTF_8).length >= bytes - 1;
        return cut ? text.substring(text.indexOf('\n') + 1) : text;
    }

    private static Map<String, String> byService(Exited exited, Map<String, Integer> counts) {
        List<Section> answers = answers(
                exited, counts.values().stream().mapToInt(Integer::intValue).sum());
        Map<String, String> lines = new LinkedHashMap<>();
        int at = 0;
        for (Map.Entry<String, Integer> service : counts.entrySet()) {
            List<Section> own = answers.subList(at, at + service.getValue());
            at += service.getValue();
            List<String> texts =
                    own.stream().filter(Section::ok).map(Section::text).toList();
            lines.put(service.getKey(), texts.isEmpty() ? failure(own.get(0)) : String.join("\n", texts));
        }
        return lines;
    }

    private static List<Section> answers(Exited exited, int count) {
        List<Section> answers = Sections.read(WHAT, exited).every("log");
        if (answers.size() != count) {
            throw new Unreadable(WHAT, answers.size() + " answers", count + " answers");
        }
        return answers;
    }

    private static String failure(Section answer) {
        return answer.killed() ? "no answer in " + SECONDS + " s" : "exit code " + answer.code() + ": " + answer.text();
    }
}
