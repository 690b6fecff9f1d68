package io.quiesce.web.export;

import io.quiesce.core.api.SupportBundle;
import io.quiesce.core.api.SupportBundle.BundledCommand;
import io.quiesce.core.api.SupportBundle.BundledFinding;
import io.quiesce.core.api.SupportBundle.BundledRun;
import io.quiesce.core.api.SupportBundle.BundledStep;
import io.quiesce.core.basics.Json;
import io.quiesce.inventory.Inventory;
import io.quiesce.record.mask.MaskedNames;
import io.quiesce.run.plan.Plans;
import io.quiesce.web.evidence.Evidence;
import io.quiesce.web.history.RunFacts;
import io.quiesce.web.history.RunList;
import java.time.Clock;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import org.camunda.bpm.engine.ProcessEngine;
import org.springframework.stereotype.Component;

/** Makes support bundles. Reasons, comments and the notes that quote them are left out, because no mask understands prose. */
@Component
public final class SupportBundles {

    /** The size limit for each of the lists of runs, findings and steps. */
    private static final int LIST_BYTES = 250 * 1024;

    private static final int HEAD_BYTES = 4 * 1024;
    private static final int COMMAND_BYTES = SupportBundle.MAX_BYTES - 3 * LIST_BYTES - HEAD_BYTES;
    private static final int MAX_DECISIONS = 50;

    private final RunList runs;
    private final BundleRows rows;
    private final BundleNames knownNames;
    private final Plans plans;
    private final Evidence evidence;
    private final Inventory inventory;
    private final Clock clock;

    SupportBundles(
            RunList runs,
            BundleRows rows,
            BundleNames knownNames,
            Plans plans,
            Evidence evidence,
            Inventory inventory,
            Clock clock) {
        this.runs = runs;
        this.rows = rows;
        this.knownNames = knownNames;
        this.plans = plans;
        this.evidence = evidence;
        this.inventory = inventory;
        this.clock = clock;
    }

    /**
     * Bundles a run in any state, with its children. Refuses an unknown run.
     *
     * @param withOwnCommands whether to include the lines and outputs of users' own commands
     */
    public SupportBundle make(String runId, boolean withOwnCommands) {
        if (runs.find(runId).isEmpty()) {
            throw runs.unknown(runId);
        }
        List<RunFacts> family = rows.family(runId).stream()
                .flatMap(id -> runs.find(id).stream())
                .toList();
        List<String> ids = family.stream().map(RunFacts::id).toList();
        BoundedList<BundledRun> allRuns = new BoundedList<>(LIST_BYTES);
        family.forEach(run -> allRuns.offer(entry(run)));
        List<BundleRows.WorkStep> work = rows.steps(ids);
        BoundedList<BundledFinding> allFindings = findings(ids);
        List<Long> distinct = rows.distinctCommands(ids);
        List<Long> newest = rows.newestCommands(ids);
        // read the sources last, so that they cover every command above even if the run is still sending
        UserCommandFilter own = new UserCommandFilter(withOwnCommands);
        rows.forEachSource(ids, own::add);
        BoundedList<BundledStep> allSteps = new BoundedList<>(LIST_BYTES);
        work.forEach(row -> allSteps.offer(own.step(row.workId(), row.step())));
        MaskedNames names = knownNames.collect(family);
        BoundedList<BundledCommand> allCommands = commands(distinct, newest, names, own);

        BundleMask mask = new BundleMask(names);
        List<BundledRun> entries = allRuns.masked(mask::run);
        List<BundledFinding> findings = allFindings.masked(finding -> mask.finding(own.finding(finding)));
        List<BundledStep> steps = allSteps.masked(mask::step);
        List<BundledCommand> commands = allCommands.masked(mask::command).stream()
                .sorted(Comparator.comparingLong(BundledCommand::no))
                .toList();
        Map<String, Long> omitted = new TreeMap<>();
        omitted.put("runs", allRuns.offered() - entries.size());
        omitted.put("findings", allFindings.offered() - findings.size());
        omitted.put("steps", rows.count("work", ids) - steps.size());
        omitted.put("commands", rows.count("command", ids) - commands.size());
        return new SupportBundle(
                SupportBundle.FORMAT,
                clock.instant(),
                versions(),
                omitted,
                own.withheld(),
                entries,
                findings,
                steps,
                commands);
    }

    private BundledRun entry(RunFacts run) {
        String stack = inventory
                .clusterOrSite(run.cluster())
                .map(cluster -> cluster.stack().id())
                .orElse("");
        List<String> decisions = evidence.decisions(run.id(), MAX_DECISIONS, task -> task).stream()
                .map(decision -> decision.task() + ": " + decision.choice())
                .toList();
        return new BundledRun(
                run.id(),
                run.runbook().key(),
                run.runbook().version(),
                run.cluster(),
                stack,
                run.node(),
                run.state().name(),
                run.outcome(),
                run.started(),
                run.ended(),
                decisions);
    }

    private BoundedList<BundledFinding> findings(List<String> ids) {
        BoundedList<BundledFinding> findings = new BoundedList<>(LIST_BYTES);
        for (String id : ids) {
            plans.find(id).stream()
                    .flatMap(plan -> plan.findings().stream())
                    .sorted()
                    .forEach(finding -> findings.offer(new BundledFinding(
                            id, finding.severity().name(), finding.code(), finding.subject(), finding.text())));
        }
        return findings;
    }

    /** Reads one command at a time. Repetitions come last, so that hours of polling displace nothing else. */
    private BoundedList<BundledCommand> commands(
            List<Long> distinct, List<Long> newest, MaskedNames names, UserCommandFilter own) {
        BoundedList<BundledCommand> commands = new BoundedList<>(COMMAND_BYTES);
        Set<Long> numbers = new LinkedHashSet<>(distinct);
        numbers.addAll(newest);
        for (long number : numbers) {
            BundledCommand command = rows.command(number);
            // an output that does not fit may still explain the names in another
            knownNames.addFrom(command, names);
            if (!commands.offer(own.command(command)) && commands.offered() > distinct.size()) {
                break;
            }
        }
        return commands;
    }

    private static Map<String, String> versions() {
        Map<String, String> versions = new TreeMap<>();
        versions.put("quiesce", version(SupportBundles.class));
        versions.put("engine", version(ProcessEngine.class));
        versions.put("java", Runtime.version().toString());
        versions.put("system", System.getProperty("os.name") + " " + System.getProperty("os.arch"));
        return versions;
    }

    private static String version(Class<?> type) {
        return Objects.requireNonNullElse(type.getPackage().getImplementationVersion(), "unknown");
    }

    /** Keeps the entries that fit into a number of bytes of JSON, so offer the most important first. */
    private static final class BoundedList<T> {

        private final List<T> entries = new ArrayList<>();
        private final int maxBytes;
        private int bytes;
        private long offered;

        BoundedList(int maxBytes) {
            this.maxBytes = maxBytes;
        }

        /** Returns whether the entry was kept. */
        boolean offer(T entry) {
            offered++;
            int withComma =
                    Json.write(entry).chars().map(BoundedList::encodedBytes).sum() + 1;
            if (withComma > maxBytes - bytes) {
                return false;
            }
            bytes += withComma;
            return entries.add(entry);
        }

        /** Returns the maximum encoded size of a character. A JSON writer may escape everything but ASCII. */
        private static int encodedBytes(int character) {
            return character < 0x7f ? 1 : 6;
        }

        long offered() {
            return offered;
        }

        /** Returns the masked entries. Aliases can be longer than names, so the limit applies again. */
        List<T> masked(UnaryOperator<T> mask) {
            BoundedList<T> masked = new BoundedList<>(maxBytes);
            entries.forEach(entry -> masked.offer(mask.apply(entry)));
            return List.copyOf(masked.entries);
        }
    }
}
