package io.quiesce.run.step;

import java.beans.Introspector;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.springframework.beans.factory.config.BeanDefinition;
import org.springframework.context.annotation.ClassPathScanningCandidateComponentProvider;
import org.springframework.core.type.filter.AnnotationTypeFilter;
import org.springframework.util.ClassUtils;

/** The steps that a diagram may name. Built from their classes, without beans or an engine. Immutable. */
public final class StepCatalogue {

    private final SortedMap<String, StepDescription> steps;
    private final StepVariables variables;

    private StepCatalogue(SortedMap<String, StepDescription> steps, StepVariables variables) {
        this.variables = variables;
        this.steps = Collections.unmodifiableSortedMap(steps);
    }

    /**
     * The {@link Described} classes of a package and those below it. A step's bean is named as its class.
     *
     * @param packageName may hold {@code **} for any number of packages in between
     * @throws IllegalArgumentException if a description contradicts itself
     */
    public static StepCatalogue scan(String packageName) {
        ClassPathScanningCandidateComponentProvider scanner = new ClassPathScanningCandidateComponentProvider(false);
        scanner.addIncludeFilter(new AnnotationTypeFilter(Described.class));
        SortedMap<String, StepDescription> steps = new TreeMap<>();
        List<Described> descriptions = new ArrayList<>();
        for (BeanDefinition found : scanner.findCandidateComponents(packageName)) {
            Class<?> type = ClassUtils.resolveClassName(
                    String.valueOf(found.getBeanClassName()), ClassUtils.getDefaultClassLoader());
            String bean = Introspector.decapitalize(type.getSimpleName());
            Described described = type.getAnnotation(Described.class);
            if (described != null) {
                steps.put(bean, StepDescription.of(bean, type, described));
                descriptions.add(described);
            }
        }
        return new StepCatalogue(steps, new StepVariables(descriptions));
    }

    /** The steps of all stacks, and the shared ones. */
    public static StepCatalogue ofProduct() {
        return scan("io.quiesce.**.steps");
    }

    public StepVariables variables() {
        return variables;
    }

    /** The step that a diagram calls by this name. */
    public Optional<StepDescription> find(String bean) {
        return Optional.ofNullable(steps.get(bean));
    }

    /** Returns the inputs that must be literals on the task itself; none for an unknown step. */
    public Set<String> literals(String bean) {
        return inputNames(bean, input -> !input.variable() && !input.mayBeExpression());
    }

    /** Returns the inputs that the call of the step's phase may supply; none for an unknown step. */
    public Set<String> callInputs(String bean) {
        return inputNames(bean, StepInput::ofCall);
    }

    private Set<String> inputNames(String bean, Predicate<StepInput> wanted) {
        List<StepInput> inputs = find(bean).map(StepDescription::inputs).orElse(List.of());
        return inputs.stream().filter(wanted).map(StepInput::name).collect(Collectors.toSet());
    }

    /** The names of all steps, in order. */
    public Set<String> names() {
        return steps.keySet();
    }

    /** All steps, in the order of their names. */
    public Collection<StepDescription> all() {
        return steps.values();
    }
}
