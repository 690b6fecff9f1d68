package io.quiesce.run.lock;

import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.toList;

import com.fasterxml.jackson.core.type.TypeReference;
import io.quiesce.core.facts.CheckDefinition;
import io.quiesce.core.facts.CheckResult;
import io.quiesce.core.facts.RecordedCheck;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * What the pre-flight checks and the status checks of one run found. A check that runs again keeps its place and loses
 * its earlier results. Thread-safe.
 */
public final class CheckResults {

    private static final Memo<List<RecordedCheck>> CHECKS = new Memo<>("checks", new TypeReference<>() {}, List.of());

    private final Memory memory;

    CheckResults(Memory memory) {
        this.memory = memory;
    }

    /** Stores the results of a Java step. Those of one name count as one check. */
    public void save(List<CheckResult> results, Instant now) {
        results.stream()
                .collect(groupingBy(CheckResult::name, LinkedHashMap::new, toList()))
                .forEach((name, ofName) ->
                        save(new RecordedCheck(name, name, CheckDefinition.WITHOUT_COMMAND, "", now, ofName)));
    }

    public void save(RecordedCheck check) {
        memory.change(CHECKS, stored -> {
            Map<String, RecordedCheck> byId = new LinkedHashMap<>();
            stored.forEach(earlier -> byId.put(earlier.id(), earlier));
            byId.put(check.id(), check);
            return List.copyOf(byId.values());
        });
    }

    /** Replaces all checks whose id has this prefix. */
    public void replace(String prefix, List<RecordedCheck> checks) {
        memory.change(
                CHECKS,
                stored -> Stream.concat(
                                stored.stream().filter(check -> !check.id().startsWith(prefix)), checks.stream())
                        .toList());
    }

    /** Returns the checks in the order in which they first ran. */
    public List<RecordedCheck> all() {
        return memory.get(CHECKS);
    }

    public List<CheckResult> results() {
        return all().stream().flatMap(check -> check.results().stream()).toList();
    }
}
