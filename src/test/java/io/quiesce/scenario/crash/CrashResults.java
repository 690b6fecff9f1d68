package io.quiesce.scenario.crash;

import io.quiesce.basics.Json;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.camunda.bpm.model.bpmn.Bpmn;
import org.camunda.bpm.model.bpmn.BpmnModelInstance;
import org.camunda.bpm.model.bpmn.instance.CallActivity;
import org.camunda.bpm.model.bpmn.instance.ServiceTask;
import org.camunda.bpm.model.bpmn.instance.SubProcess;

/**
 * Stores the result of each {@link CrashScenario} as a line of a file, so that the hours-long matrix can be resumed. A result
 * counts only for the product version that it ran against.
 */
final class CrashResults {

    private static final Path FILE = Path.of("target/crash-matrix.jsonl");

    /** The pages send no commands, so results stay valid when they change. */
    private static final List<Path> PAGES = List.of(
            Path.of("src/main/java/io/quiesce/runs"),
            Path.of("src/main/resources/static"),
            Path.of("src/main/resources/templates"));

    /** The voyage with which the others are compared. */
    static final String UNHARMED = "unharmed";

    private final String version = digestOfSources();

    /**
     * The result of one voyage.
     *
     * @param voyage the voyage's name, which says how its engines were killed
     * @param moment the column of the matrix; empty if no moment was chosen
     * @param killed the steps at which an engine died, in order
     * @param acting steps that sent an act
     * @param visited steps that were reached
     * @param effects how often each effect occurred in the unharmed voyage; empty for all others
     * @param slowestTakeOver in milliseconds, where several engines shared a database
     */
    record Line(
            String version,
            String voyage,
            CrashScenario.Store store,
            String moment,
            int deaths,
            List<String> killed,
            Set<String> acting,
            Set<String> visited,
            Map<String, Long> effects,
            long slowestTakeOver,
            List<String> faults) {}

    synchronized Line add(
            String voyage, CrashScenario.Store store, String moment, CrashScenario.Result result, List<String> faults) {
        Set<String> acting = new TreeSet<>();
        result.visited().forEach((step, hasActed) -> {
            if (hasActed) {
                acting.add(step);
            }
        });
        Line line = new Line(
                version,
                voyage,
                store,
                moment,
                result.deaths(),
                result.killed(),
                acting,
                new TreeSet<>(result.visited().keySet()),
                voyage.endsWith(UNHARMED) ? result.effects() : Map.of(),
                result.slowestTakeOver(),
                faults);
        try {
            Files.writeString(FILE, Json.write(line) + "\n", StandardOpenOption.CREATE, StandardOpenOption.APPEND);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return line;
    }

    /** Returns the results of all versions, oldest first. */
    synchronized List<Line> all() {
        if (!Files.exists(FILE)) {
            return List.of();
        }
        List<Line> lines = new ArrayList<>();
        try (Stream<String> texts = Files.lines(FILE)) {
            texts.map(text -> Json.read(FILE.toString(), text, Line.class)).forEach(lines::add);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return lines;
    }

    /** Returns the last faultless result of this voyage for the current version. */
    Optional<Line> done(String voyage) {
        return all().stream()
                .filter(line -> line.version().equals(version)
                        && line.voyage().equals(voyage)
                        && line.faults().isEmpty())
                .reduce((before, last) -> last);
    }

    /** Returns a digest of the product's sources, without its pages. */
    private static String digestOfSources() {
        try {
            MessageDigest digest = MessageDigest.getInstance("SHA-256");
            for (Path folder :
                    List.of(Path.of("src/main"), Path.of("src/lab"), Path.of("processes"), Path.of("forms"))) {
                try (Stream<Path> files = Files.walk(folder)) {
                    for (Path file : files.filter(Files::isRegularFile)
                            .filter(each -> PAGES.stream().noneMatch(each::startsWith))
                            .sorted()
                            .toList()) {
                        digest.update(file.toString().getBytes(StandardCharsets.UTF_8));
                        digest.update(Files.readAllBytes(file));
                    }
                }
            }
            return HexFormat.of().formatHex(digest.digest()).substring(0, 12);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("every JDK has SHA-256", e);
        }
    }

    /** Returns the steps of a runbook and its phases as {@code PROCESS/STEP}, in the order of the diagrams. */
    static List<String> steps(String runbook) {
        Set<String> steps = new LinkedHashSet<>();
        collect(runbook, runbook, steps);
        return List.copyOf(steps);
    }

    private static void collect(String runbook, String process, Set<String> steps) {
        BpmnModelInstance model =
                Bpmn.readModelFromFile(Path.of("processes", process + ".bpmn").toFile());
        for (ServiceTask task : model.getModelElementsByType(ServiceTask.class)) {
            // an abort ends the whole run, so the abort handler of a called process never runs
            boolean onAbort = task.getParentElement() instanceof SubProcess parent && parent.triggeredByEvent();
            if (process.equals(runbook) || !onAbort) {
                steps.add(process + "/" + task.getId());
            }
        }
        model.getModelElementsByType(CallActivity.class).forEach(call -> {
            if (steps.stream().noneMatch(step -> step.startsWith(call.getCalledElement() + "/"))) {
                collect(runbook, call.getCalledElement(), steps);
            }
        });
    }
}
