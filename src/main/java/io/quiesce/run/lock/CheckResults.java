package io.quiesce.run.lock;

import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.toList;

import io.quiesce.core.basics.Json;
import io.quiesce.core.facts.CheckDefinition;
import io.quiesce.core.facts.CheckResult;
import io.quiesce.core.facts.RecordedCheck;
import io.quiesce.record.transcript.MemoKind;
import io.quiesce.record.transcript.RunMemos;
import java.time.Clock;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.springframework.stereotype.Component;

/**
 * Stores what the pre-flight checks and the status checks of a run found. A check that runs again keeps its place and
 * loses its earlier results. Thread-safe.
 */
@Component
public final class CheckResults {

    private final RunMemos memos;
    /** Only supplies the cluster of a run. {@link RunMemos} serialises the writes. */
    private final ClusterLocks locks;

    private final Clock clock;

    public CheckResults(RunMemos memos, ClusterLocks locks, Clock clock) {
        this.memos = memos;
        this.locks = locks;
        this.clock = clock;
    }

    /** Stores the results of a Java step. Those of one name count as one check. */
    public void save(String runId, List<CheckResult> results) {
        Instant now = Instant.now(clock);
        results.stream()
                .collect(groupingBy(CheckResult::name, LinkedHashMap::new, toList()))
                .forEach((name, ofName) ->
                        save(runId, new RecordedCheck(name, name, CheckDefinition.WITHOUT_COMMAND, "", now, ofName)));
    }

    public void save(String runId, RecordedCheck check) {
        memos.change(MemoKind.CHECKS, runId, locks.requireByRun(runId).cluster(), "[]", body -> {
            Map<String, RecordedCheck> byId = new LinkedHashMap<>();
            read(body).forEach(earlier -> byId.put(earlier.id(), earlier));
            byId.put(check.id(), check);
            return Json.write(byId.values());
        });
    }

    /** Replaces all checks whose id has this prefix. */
    public void replace(String runId, String prefix, List<RecordedCheck> checks) {
        memos.change(MemoKind.CHECKS, runId, locks.requireByRun(runId).cluster(), "[]", body -> {
            Stream<RecordedCheck> others =
                    read(body).stream().filter(check -> !check.id().startsWith(prefix));
            return Json.write(Stream.concat(others, checks.stream()).toList());
        });
    }

    /** Returns the results in the order in which their checks first ran. */
    public List<CheckResult> findResults(String runId) {
        return findChecks(runId).stream()
                .flatMap(check -> check.results().stream())
                .toList();
    }

    public List<RecordedCheck> findChecks(String runId) {
        return memos.find(MemoKind.CHECKS, runId).map(CheckResults::read).orElse(List.of());
    }

    private static List<RecordedCheck> read(String body) {
        return List.of(Json.read("the checks of a run", body, RecordedCheck[].class));
    }
}
