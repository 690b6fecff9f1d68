package io.quiesce.core.facts;

import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;

/**
 * Sorts the objects that checks name into three kinds: tolerated, passing, and anything else. A name excuses only a
 * warning, and none of a check that is about clients or data. Pure.
 *
 * @param tolerated what says nothing about whether a node can be spared, such as an overdue scrub. A run goes on
 * @param passing what usually goes by itself, and is a real problem if it stays, such as clock skew. A run waits. A {@code *} stands for any text
 * @param dataChecks the file names of the checks whose warnings are about clients, guests or unflushed data
 */
public record WarningKinds(Set<String> tolerated, Set<String> passing, List<String> dataChecks) {

    public static final WarningKinds NONE = new WarningKinds(Set.of(), Set.of(), List.of());

    /** A name that is in both sets is tolerated. */
    public WarningKinds {
        tolerated = Collections.unmodifiableSet(new TreeSet<>(tolerated));
        Set<String> others = new TreeSet<>(passing);
        others.removeAll(tolerated);
        passing = Collections.unmodifiableSet(others);
        dataChecks = List.copyOf(dataChecks);
    }

    public boolean isPassing(String object) {
        return passing.stream()
                .anyMatch(pattern -> Pattern.matches(Pattern.quote(pattern).replace("*", "\\E.*\\Q"), object));
    }

    public RecordedCheck tolerate(RecordedCheck check) {
        String command =
                check.order().command().isEmpty() ? check.line() : check.order().command();
        return check.withResults(check.results().stream()
                .map(result -> tolerate(command, result))
                .toList());
    }

    /**
     * Returns the result without its tolerated objects. If it has no others, it becomes OK and says what it tolerates.
     *
     * @param command the command line of the check
     */
    public CheckResult tolerate(String command, CheckResult result) {
        List<CheckResult.Item> left = result.objects().stream()
                .filter(object -> !tolerated.contains(object.name()))
                .toList();
        if (!namesItsCauses(result) || RecordedCheck.runsAnyOf(command, dataChecks)) {
            return result;
        }
        if (!left.isEmpty()) {
            return result.withObjects(left);
        }
        String sentence = "%s Tolerated: %s.".formatted(result.sentence(), Naming.all(result.objectNames()));
        return new CheckResult(
                result.name(),
                result.subject(),
                CheckStatus.OK,
                sentence,
                List.of(),
                List.of(),
                null,
                null,
                result.output());
    }

    /**
     * Whether waiting may clear all obstacles of a check. False if it has none.
     *
     * @param same the equivalent checks of the approved plan
     */
    public boolean mayPass(RecordedCheck check, List<RecordedCheck> same) {
        List<CheckResult> obstacles = check.obstaclesDespite(same);
        return !obstacles.isEmpty() && obstacles.stream().allMatch(result -> mayPass(check, result, same));
    }

    private boolean mayPass(RecordedCheck check, CheckResult result, List<RecordedCheck> same) {
        if (result.has(CheckHint.TRANSIENT)) {
            return true;
        }
        List<CheckResult.Item> lasting = result.objects().stream()
                .filter(object -> !isPassing(object.name()))
                .toList();
        return namesItsCauses(result)
                && !result.has(CheckHint.PERMANENT)
                && (lasting.isEmpty()
                        || check.withResults(List.of(result.withObjects(lasting)))
                                .obstaclesDespite(same)
                                .isEmpty());
    }

    private static boolean namesItsCauses(CheckResult result) {
        return result.status() == CheckStatus.WARNING && !result.objects().isEmpty() && !result.objectsCut();
    }
}
