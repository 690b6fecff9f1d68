package io.quiesce.steps.lifecycle;

import io.quiesce.core.refusal.RequestRefused;
import io.quiesce.inventory.Cluster;
import io.quiesce.inventory.Inventory;
import io.quiesce.inventory.Stack;
import io.quiesce.run.lock.WaitingRun;
import io.quiesce.runbooks.ReadOnlyStarts;
import io.quiesce.runbooks.rules.model.Originals;
import io.quiesce.runbooks.rules.model.RunbookStartVariables;
import io.quiesce.steps.support.JavaStack;
import io.quiesce.steps.support.LeaveOut;
import io.quiesce.steps.support.StartSetting;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;

/**
 * Knows the original runbooks of each stack, and their start variables. A user's copy, whose id extends the original's,
 * takes the same variables. In a stack without a {@link JavaStack}, every runbook counts as an original and takes
 * the default variables.
 */
@Component
public final class KnownRunbooks implements Originals {

    private static final Map<String, StartSetting> USUAL = Map.ofEntries(
            Map.entry("drainLimit", StartSetting.DRAIN_LIMIT),
            Map.entry("node", StartSetting.ANY_NODE),
            Map.entry(LeaveOut.SETTING, StartSetting.LEAVE_OUT));

    private static final Map<String, StartSetting> OF_SITE = Map.ofEntries(
            Map.entry("drainLimit", StartSetting.DRAIN_LIMIT),
            Map.entry("powerOffBackend", StartSetting.choice("powerOffBackend", "true", "false", "false")),
            Map.entry(LeaveOut.SETTING, StartSetting.LEAVE_OUT));

    private final Inventory inventory;
    private final Map<String, Map<String, StartSetting>> settings = new TreeMap<>();
    private final List<Stack> supported;

    public KnownRunbooks(List<JavaStack> stacks, Inventory inventory) {
        stacks.forEach(stack -> settings.putAll(stack.runbooks()));
        this.supported = stacks.stream().map(JavaStack::stack).toList();
        this.inventory = inventory;
    }

    @Override
    public Optional<String> findOriginal(String runbook) {
        return runbook.equals(Stack.GENERIC_STATUS)
                        || runbook.startsWith(Stack.CHECKS)
                        || isOfStackWithoutSupport(runbook)
                ? Optional.of(runbook)
                : Originals.super.findOriginal(runbook);
    }

    private boolean isOfStackWithoutSupport(String runbook) {
        return inventory.isSiteRunbook(runbook)
                || inventory.clusters().stream()
                        .map(Cluster::stack)
                        .anyMatch(stack -> stack.ownsRunbook(runbook) && !supported.contains(stack));
    }

    @Override
    public Optional<RunbookStartVariables> startOf(String runbook) {
        return settingsOf(runbook).map(KnownRunbooks::start);
    }

    @Override
    public Map<String, RunbookStartVariables> starts() {
        return settings.entrySet().stream()
                .collect(Collectors.toMap(Map.Entry::getKey, runbook -> start(runbook.getValue())));
    }

    private static RunbookStartVariables start(Map<String, StartSetting> settings) {
        Set<String> required = new TreeSet<>(StartVariables.ALWAYS);
        Set<String> optional = new TreeSet<>(Set.of(ReadOnlyStarts.PLAN_ONLY, WaitingRun.NOT_BEFORE));
        settings.forEach((name, setting) -> (setting.defaultValue() == null ? required : optional).add(name));
        return new RunbookStartVariables(required, optional);
    }

    /** Returns the start variables from the fields that an editor added to the start form. */
    Map<String, @Nullable Object> furtherFields(
            String runbook, Map<String, @Nullable Object> given, Set<String> formFields) {
        Set<String> known = new TreeSet<>(StartVariables.ALWAYS);
        known.addAll(List.of(ReadOnlyStarts.PLAN_ONLY, WaitingRun.NOT_BEFORE));
        settingsOf(runbook).ifPresent(its -> known.addAll(its.keySet()));
        Map<String, @Nullable Object> further = new TreeMap<>(given);
        further.keySet().removeIf(name -> !formFields.contains(name) || known.contains(name));
        return further;
    }

    /**
     * Checks the variables of a start.
     *
     * @param ofSteps the variables that the runbook takes because of its steps
     * @throws RequestRefused if one is missing, unknown or wrong
     */
    StartVariables checkStart(String runbook, Map<String, @Nullable Object> given, Map<String, StartSetting> ofSteps) {
        Optional<Map<String, StartSetting>> known = settingsOf(runbook);
        if (known.isEmpty()) {
            String example = settings.keySet().iterator().next();
            throw RequestRefused.wrong(
                    "The runbook '%s' is not one of %s, and its id does not mark it as a copy of one, such as %s-…."
                            .formatted(runbook, String.join(", ", settings.keySet()), example));
        }
        Map<String, StartSetting> all = new TreeMap<>(ofSteps);
        all.putAll(known.get());
        return StartVariables.of(runbook, all, given);
    }

    private Optional<Map<String, StartSetting>> settingsOf(String runbook) {
        return findOriginal(runbook)
                .map(original -> settings.getOrDefault(original, inventory.isSiteRunbook(original) ? OF_SITE : USUAL));
    }
}
