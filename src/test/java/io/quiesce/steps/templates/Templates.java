package io.quiesce.steps.templates;

import io.quiesce.run.step.StepCatalogue;
import io.quiesce.run.step.StepDescription;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** The newest version of every template, by category and then by name. */
final class Templates {

    private static final Map<String, Category> STACK_PACKAGES = Map.of(
            "io.quiesce.stacks.openvstorage", Category.OPEN_VSTORAGE, "io.quiesce.stacks.vxvm", Category.VERITAS);

    static final StepCatalogue STEPS = StepCatalogue.scan("io.quiesce.**.steps");

    static final List<Template> ALL = Stream.of(
                    steps(),
                    List.of(new TimerLockTemplate(STEPS.find("takeLease").orElseThrow())),
                    PhaseTemplate.ALL,
                    StackPhaseTemplate.ALL,
                    QuestionTemplates.ALL)
            .<Template>flatMap(List::stream)
            .sorted(Comparator.comparing(Template::category).thenComparing(Template::name))
            .toList();

    private Templates() {}

    static <T extends Template> List<T> of(Category category, Class<T> kind) {
        return ALL.stream()
                .filter(template -> template.category() == category && kind.isInstance(template))
                .map(kind::cast)
                .toList();
    }

    private static List<StepTemplate> steps() {
        Map<String, Category> ofStacks = new HashMap<>();
        STACK_PACKAGES.forEach(
                (stack, category) -> StepCatalogue.scan(stack).names().forEach(bean -> ofStacks.put(bean, category)));
        return STEPS.all().stream()
                .map(step -> new StepTemplate(step, ofStacks.getOrDefault(step.bean(), sharedOrInternal(step))))
                .toList();
    }

    private static Category sharedOrInternal(StepDescription step) {
        return step.internal() ? Category.INTERNALS : Category.SHARED;
    }
}
