package io.quiesce.core.facts;

import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;
import org.springframework.context.annotation.ClassPathScanningCandidateComponentProvider;
import org.springframework.core.type.filter.AssignableTypeFilter;
import org.springframework.util.ClassUtils;

/** The finding codes of the whole product, sorted by id. */
public final class FindingCodes {

    public static final List<FindingCode> ALL = scan();

    private FindingCodes() {}

    private static List<FindingCode> scan() {
        ClassPathScanningCandidateComponentProvider scanner = new ClassPathScanningCandidateComponentProvider(false);
        scanner.addIncludeFilter(new AssignableTypeFilter(FindingCode.class));
        return scanner.findCandidateComponents("io.quiesce").stream()
                .map(found -> ClassUtils.resolveClassName(found.getBeanClassName(), null))
                .filter(type -> type != SampleCode.class)
                .flatMap(type -> Stream.of(type.getEnumConstants()))
                .map(FindingCode.class::cast)
                .sorted(Comparator.comparing(FindingCode::id))
                .toList();
    }
}
