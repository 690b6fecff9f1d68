package io.quiesce.steps.templates;

import static java.beans.Introspector.decapitalize;
import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.domain.JavaCodeUnit;
import io.quiesce.core.facts.NodeScope;
import io.quiesce.run.execution.CallActivityInputs;
import io.quiesce.run.execution.Work;
import io.quiesce.run.gate.PlanCheck;
import io.quiesce.run.plan.CommandSpec;
import io.quiesce.run.plan.SharedSteps;
import io.quiesce.run.step.Described;
import io.quiesce.run.step.RunSources;
import io.quiesce.run.step.Step;
import io.quiesce.run.step.StepCatalogue;
import io.quiesce.run.step.StepDescription;
import io.quiesce.run.step.StepInput;
import io.quiesce.steps.lifecycle.OurRunbooks;
import io.quiesce.steps.lifecycle.SeriesOptions;
import io.quiesce.support.ProductClasses;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.camunda.bpm.engine.delegate.JavaDelegate;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.springframework.stereotype.Component;

/**
 * Checks the descriptions of the steps against their code. The class files show which methods a step can reach. The
 * sources show which variables those methods read and set.
 */
class StepDescriptionsTest {

    /** The packages of the shared steps and of each stack's steps. */
    private static final String STEPS = "io.quiesce.**.steps";

    private static final StepCatalogue CATALOGUE = StepCatalogue.scan(STEPS);

    private static final JavaClasses PRODUCT = ProductClasses.ALL;

    private static final Map<String, Set<String>> CALLS = calls();

    private static final StepSources SOURCES = StepSources.read(Path.of("src/main/java/io/quiesce"));

    /** A step that reaches one of these methods can fail. */
    private static final Set<String> FAILS = Set.of(
            "io.quiesce.run.step.Outcome#failed",
            "io.quiesce.run.step.Outcome#transientFailure",
            "io.quiesce.run.step.StepRefusedException#<init>",
            "org.camunda.bpm.engine.delegate.BpmnError#<init>");

    /** A step that reaches one of these methods acts on hosts. */
    private static final Set<String> ACTS = Set.of(
            "io.quiesce.core.command.Command#change",
            "io.quiesce.core.command.Command#lastChange",
            "io.quiesce.core.command.Command#longChange",
            "io.quiesce.core.command.CommandRunner#stop",
            "io.quiesce.remote.power.Power#switchOn",
            "io.quiesce.remote.power.Power#forceOff");

    static Stream<String> steps() {
        return CATALOGUE.names().stream();
    }

    // ---- completeness

    @Test
    void everyBeanThatADiagramNamesIsDescribed() throws IOException {
        Set<String> named = new TreeSet<>();
        try (Stream<Path> files = Files.list(Path.of("processes"))) {
            for (Path file :
                    files.filter(path -> path.toString().endsWith(".bpmn")).toList()) {
                Matcher bean = Pattern.compile("camunda:delegateExpression=\"\\$\\{(\\w+)}\"")
                        .matcher(Files.readString(file));
                while (bean.find()) {
                    named.add(bean.group(1));
                }
            }
        }

        assertThat(named).hasSizeGreaterThan(50);
        assertThat(CATALOGUE.names()).containsAll(named);
    }

    @Test
    void everyStepThatIsMeantForDiagramsIsDescribed() {
        Set<String> beans = PRODUCT.stream()
                .filter(type -> type.getPackageName().contains(".steps"))
                .filter(type -> type.isAssignableTo(Step.class) || type.isAssignableTo(JavaDelegate.class))
                .filter(type -> type.isAnnotatedWith(Component.class))
                .map(type -> decapitalize(type.getSimpleName()))
                .collect(Collectors.toCollection(TreeSet::new));

        Set<String> described = new TreeSet<>(CATALOGUE.names());
        described.add("cleanUpDeletedRun");
        described.add("retryOnceMended");
        described.add("retryOncePassed");
        described.add("endMissedRun");
        described.add("makeFinalCheck");
        assertThat(beans).isEqualTo(described);
    }

    @Test
    void aBeanIsCalledAsItsClass() {
        assertThat(PRODUCT.stream().filter(type -> type.isAnnotatedWith(Described.class)))
                .hasSize(CATALOGUE.names().size())
                .allSatisfy(type -> {
                    assertThat(type.getName()).contains(".steps.");
                    assertThat(type.getAnnotationOfType(Component.class).value())
                            .isEmpty();
                });
    }

    @Test
    void noTwoStepsAreCalledAlike() {
        assertThat(CATALOGUE.all()).extracting(StepDescription::name).doesNotHaveDuplicates();
    }

    @Test
    void textsAreSentencesForAPerson() {
        assertThat(CATALOGUE.all()).allSatisfy(step -> {
            assertThat(step.text()).endsWith(".").hasSizeGreaterThan(30);
            assertThat(step.name()).matches("[A-Z][A-Za-z -]+");
            assertThat(step.inputs()).allSatisfy(input -> {
                assertThat(input.text()).as(input.name()).endsWith(".");
                assertThat(input.label()).as(input.name()).isNotBlank();
            });
            assertThat(step.sets().values()).allSatisfy(text -> assertThat(text).isNotBlank());
        });
    }

    // ---- accuracy

    @ParameterizedTest
    @MethodSource("steps")
    void readsWhatItSays(String bean) {
        Set<String> read = SOURCES.reads(reached(bean));
        if (SharedSteps.isDrawnStep(bean)) {
            CommandSpec.INPUTS.stream()
                    .filter(input -> isPartOfSpec(bean, input))
                    .forEach(read::add);
        }
        if (bean.equals("stopAgain")) {
            // it sends an earlier step's change, with that step's inputs
            read.retainAll(Set.of("nodes"));
        }
        if (Set.of("patchHosts", "rebootHosts").contains(bean)) {
            // they poll the wait of a failed drain, with that wait's inputs
            read.removeAll(Set.of("ask", "command", "errorOutput", "left", "unit"));
        }
        if (Set.of("runCommand", "actByCommand").contains(bean)) {
            // they ask the check that names the first node, with that check's inputs
            read.removeAll(Set.of("errorOutput", "left", "unit"));
        }
        if (read.remove(StepSources.ALL)) {
            assertThat(bean).isEqualTo("takeLease");
            read.addAll(startSettings());
            read.addAll(Set.of("cluster", "reason"));
        }

        assertThat(step(bean).inputs().stream().map(StepInput::name).collect(Collectors.toSet()))
                .isEqualTo(read);
    }

    @ParameterizedTest
    @MethodSource("steps")
    void setsWhatItSays(String bean) {
        Set<String> set = SOURCES.sets(reached(bean));
        if (set.remove(StepSources.ALL)) {
            assertThat(bean).isEqualTo("takeLease");
            set.addAll(startSettings());
        }
        if (bean.equals(SharedSteps.ACT_BY_COMMAND)) {
            set.add(CallActivityInputs.ANSWER);
        }
        if (step(bean).raisesStepFailed() && isStep(bean)) {
            set.add("failure");
        }

        assertThat(step(bean).sets().keySet()).isEqualTo(set);
    }

    @ParameterizedTest
    @MethodSource("steps")
    void actsIfItSaysSo(String bean) {
        assertThat(step(bean).destructive()).isEqualTo(reached(bean).stream().anyMatch(ACTS::contains));
        assertThat(step(bean).changes() == NodeScope.SELECTED_BY_TASK)
                .as("the plan has a row for each command of " + bean)
                .isEqualTo(step(bean).destructive() && SharedSteps.isDrawnStep(bean));
    }

    @ParameterizedTest
    @MethodSource("steps")
    void raisesStepFailedIfItSaysSo(String bean) {
        Set<String> failing = new HashSet<>(reached(bean));
        failing.retainAll(FAILS);
        if (!isStep(bean)) {
            // of a delegate's exceptions, only a BpmnError counts as an outcome
            failing.remove("io.quiesce.run.step.StepRefusedException#<init>");
        }

        assertThat(step(bean).raisesStepFailed()).isEqualTo(!failing.isEmpty());
    }

    @ParameterizedTest
    @MethodSource("steps")
    void failsInNoOtherWayIfItSaysThatItOnlyRefuses(String bean) {
        if (step(bean).refusesOnly()) {
            Set<String> failing = new HashSet<>(reached(bean));
            failing.retainAll(FAILS);

            assertThat(failing).containsExactly("io.quiesce.run.step.StepRefusedException#<init>");
            assertThat(reached(bean)).anyMatch(method -> method.startsWith(PlanCheck.class.getName() + "#"));
        }
    }

    private static Set<String> startSettings() {
        Set<String> names = new TreeSet<>();
        OurRunbooks.with().starts().values().forEach(start -> {
            names.addAll(start.required());
            names.addAll(start.optional());
        });
        // a stack may give onlyNodes a default, but it is a variable of the series and not of the lock
        names.removeAll(Set.of("cluster", "reason", SeriesOptions.ONLY_NODES));
        return names;
    }

    private static StepDescription step(String bean) {
        return CATALOGUE.find(bean).orElseThrow();
    }

    private static boolean isStep(String bean) {
        return type(bean).isAssignableTo(Step.class);
    }

    private static JavaClass type(String bean) {
        return PRODUCT.stream()
                .filter(type -> type.isAnnotatedWith(Described.class))
                .filter(type -> decapitalize(type.getSimpleName()).equals(bean))
                .findFirst()
                .orElseThrow();
    }

    // ---- reach

    /** Every method that a step may come to, as {@code class#method}. */
    private static Set<String> reached(String bean) {
        String type = type(bean).getName();
        Set<String> reached = new LinkedHashSet<>();
        Deque<String> open = new ArrayDeque<>(Set.of(type + (isStep(bean) ? "#run" : "#execute")));
        while (!open.isEmpty()) {
            String method = open.remove();
            if (reached.add(method)) {
                open.addAll(CALLS.getOrDefault(method, Set.of()));
            }
        }
        assertThat(reached).as("methods of " + bean).hasSizeGreaterThan(1);
        return reached;
    }

    private static Map<String, Set<String>> calls() {
        Map<String, Set<String>> calls = new HashMap<>();
        for (JavaClass type : PRODUCT) {
            for (JavaCodeUnit unit : type.getCodeUnits()) {
                Set<String> called = calls.computeIfAbsent(name(type, unit.getName()), key -> new TreeSet<>());
                unit.getCallsFromSelf().forEach(call -> called.add(name(call.getTargetOwner(), call.getName())));
                unit.getMethodReferencesFromSelf()
                        .forEach(call -> called.add(name(call.getTargetOwner(), call.getName())));
                unit.getConstructorReferencesFromSelf()
                        .forEach(call -> called.add(name(call.getTargetOwner(), call.getName())));
            }
        }
        // a step reaches its approved plan through this interface
        for (String method : List.of("#requireApproved", "#requirePlanned")) {
            calls.get(RunSources.Approvals.class.getName() + method).add(PlanCheck.class.getName() + method);
        }
        // a step that is begun beside a run is no part of the one that begins it
        calls.remove(Work.class.getName() + "#beginBeside");
        return calls;
    }

    private static String name(JavaClass type, String method) {
        return type.getName() + "#" + method;
    }

    private static boolean isPartOfSpec(String bean, String input) {
        return Stream.of("first", "every")
                .anyMatch(value -> !CommandSpec.of(bean, Map.of(input, value)).equals(CommandSpec.of(bean, Map.of())));
    }
}
