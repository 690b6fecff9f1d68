package io.quiesce.stacks.openvstorage.health;

import io.quiesce.core.command.Command;
import io.quiesce.core.command.CommandLine;
import io.quiesce.core.command.CommandResult.Exited;
import io.quiesce.core.command.CommandRunner;
import io.quiesce.core.command.ProbeTimeouts;
import io.quiesce.core.command.Reading;
import io.quiesce.core.command.Reading.Read;
import io.quiesce.core.command.Section;
import io.quiesce.core.command.Sections;
import io.quiesce.core.command.Sends;
import io.quiesce.core.command.Target;
import io.quiesce.core.command.UnreadableOutputException;
import io.quiesce.stacks.openvstorage.node.ExpectedServices;
import io.quiesce.stacks.openvstorage.node.NodeFacts;
import io.quiesce.stacks.openvstorage.node.NodeFacts.Init;
import io.quiesce.stacks.openvstorage.node.ReleaseEra;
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

    private static final String JOURNAL = """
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
     * @param services services in trouble; may be empty
     * @param kibPerLog the KiB to read from the end of each log; reduced if there are many logs
     */
    public Reading<Collected> collect(
            Target target, NodeFacts facts, Collection<String> vpools, Collection<String> services, int kibPerLog) {
        Set<Source> sources = new LinkedHashSet<>();
        for (String vpool : ExpectedServices.servedVPools(facts, vpools)) {
            sources.addAll(findSources(facts, "ovs-volumedriver_" + vpool));
            sources.addAll(findSources(facts, "ovs-dtl_" + vpool));
        }
        facts.service("ovs-volumerouter-consumer").ifPresent(unit -> sources.addAll(findSources(facts, unit.name())));
        services.forEach(service -> sources.addAll(findSources(facts, service)));
        List<Source> all = List.copyOf(sources);
        if (all.isEmpty()) {
            return new Read<>(new Collected(Map.of(), Map.of()));
        }
        int bytes = Math.min(kibPerLog * 1024, NODE_BYTES / all.size());
        List<String> probes =
                all.stream().map(source -> lastBytes(source, bytes)).toList();
        return run(target, "logs", Sections.PRELUDE + JOURNAL, probes).map(answers -> collected(answers, all, bytes));
    }

    /** Returns by service the last lines of its logs, or why there are none, for a person who has to decide. */
    public Reading<Map<String, String>> lastLines(
            Target target, NodeFacts facts, Collection<String> services, int lines) {
        if (services.isEmpty()) {
            return new Read<>(Map.of());
        }
        Map<String, List<Source>> sources = new LinkedHashMap<>();
        services.forEach(service -> sources.put(service, findSources(facts, service)));
        List<String> probes = sources.values().stream()
                .flatMap(List::stream)
                .map(source -> lastLines(source, lines))
                .toList();
        return run(target, "last-lines", Sections.PRELUDE, probes).map(answers -> byService(answers, sources));
    }

    /**
     * Returns the locations of a service's logs. An early volumedriver writes its own file besides the init system's
     * log. System V scripts keep no log, so the daemons' own files are used.
     */
    static List<Source> findSources(NodeFacts facts, String service) {
        List<Source> sources = new ArrayList<>();
        String vpool = service.substring(service.indexOf('_') + 1);
        boolean isEarlyRelease = facts.era() == ReleaseEra.CONFIG_FILES;
        if (isEarlyRelease && service.startsWith("ovs-volumedriver_")) {
            sources.add(Source.file("/var/log/ovs/volumedriver/" + vpool + ".log"));
        }
        if (isEarlyRelease && service.startsWith("ovs-dtl_")) {
            sources.add(Source.file("/var/log/ovs/volumedriver/dtl_" + vpool + ".log"));
        }
        if (isEarlyRelease && service.equals("ovs-workers")) {
            sources.add(Source.file("/var/log/ovs/celery.log"));
            sources.add(Source.file("/var/log/ovs/lib.log"));
        }
        sources.add(facts.init() == Init.SYSTEMD ? Source.journal(service) : Source.file(upstartLog(facts, service)));
        return sources;
    }

    private static String upstartLog(NodeFacts facts, String service) {
        return switch (service) {
            case "nginx" -> "/var/log/nginx/error.log";
            case "memcached" -> "/var/log/memcached.log";
            case "rabbitmq-server" ->
                "/var/log/rabbitmq/rabbit@" + facts.hostname().replaceFirst("\\..*", "") + ".log";
            default -> "/var/log/upstart/" + service + ".log";
        };
    }

    /** Sends the probes as one command, and returns one answer for each. */
    private Reading<List<Section>> run(Target target, String id, String prelude, List<String> probes) {
        Duration deadline = Duration.ofSeconds(15L + (long) probes.size() * SECONDS);
        String script = runner.probeTimeouts().scaleLimits(prelude + String.join("", probes));
        Command command = Command.readOnly(id, script + Sections.END, deadline).describedAs("Read the logs");
        return Reading.readable(
                () -> Reading.of(runner.runProbe(target, command), exited -> answers(exited, probes.size())));
    }

    private static String lastBytes(Source source, int bytes) {
        String max = Integer.toString(bytes);
        String lines = Integer.toString(JOURNAL_LINES);
        return source.journal()
                ? "section log " + CommandLine.build("journal", source.place(), lines, max) + "\n"
                : section("tail", "-c", max, source.place());
    }

    private static String lastLines(Source source, int lines) {
        String max = Integer.toString(lines);
        return source.journal()
                ? section("journalctl", "-u", source.place(), "-n", max, "--no-pager")
                : section("tail", "-n", max, source.place());
    }

    private static String section(String program, String... arguments) {
        return "section log timeout -s KILL " + SECONDS + " " + CommandLine.build(program, arguments) + "\n";
    }

    private static Collected collected(List<Section> answers, List<Source> sources, int bytes) {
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

    private static Map<String, String> byService(List<Section> answers, Map<String, List<Source>> sources) {
        Map<String, String> lines = new LinkedHashMap<>();
        List<Section> unread = new ArrayList<>(answers);
        sources.forEach((service, logs) -> {
            List<Section> own = unread.subList(0, logs.size());
            List<String> texts =
                    own.stream().filter(Section::ok).map(Section::text).toList();
            lines.put(service, texts.isEmpty() ? failure(own.get(0)) : String.join("\n", texts));
            own.clear(); // takes them out of the unread answers
        });
        return lines;
    }

    private static Reading<List<Section>> answers(Exited exited, int count) {
        List<Section> answers = Sections.read(WHAT, exited).every("log");
        if (answers.size() != count) {
            throw new UnreadableOutputException(WHAT, answers.size() + " answers", count + " answers");
        }
        return new Read<>(answers);
    }

    private static String failure(Section answer) {
        return answer.killed() ? ProbeTimeouts.NO_ANSWER : "exit code " + answer.code() + ": " + answer.text();
    }
}
