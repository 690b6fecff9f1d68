package io.quiesce.run.lock;

import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.core.domain.JavaClass;
import io.quiesce.access.WorkGroup;
import io.quiesce.run.lock.RoleTable.Access;
import io.quiesce.support.ProductClasses;
import java.io.IOException;
import java.lang.reflect.Method;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.springframework.core.annotation.AnnotatedElementUtils;
import org.springframework.stereotype.Controller;
import org.springframework.web.bind.annotation.RequestMapping;

/** Keeps the table complete. {@link RoleTableIT} tries each of its cells. */
class RoleTableTest {

    /** Reads the classes, so that controllers count too which only some settings start. */
    @Test
    void listsEachRouteOfTheProductOnce() throws IOException {
        List<String> mapped = ProductClasses.ALL.stream()
                .filter(type -> type.isMetaAnnotatedWith(Controller.class))
                .filter(type -> !type.getPackageName().startsWith("io.quiesce.lab"))
                .map(JavaClass::reflect)
                .flatMap(type -> Stream.of(type.getDeclaredMethods()))
                .flatMap(RoleTableTest::routes)
                .distinct()
                .toList();

        assertThat(mapped).hasSizeGreaterThan(70);
        List<String> listed = RoleTable.ourPatterns();
        assertThat(mapped)
                .filteredOn(route -> !listed.contains(route))
                .as("missing in docs/reference/api.md")
                .isEmpty();
        assertThat(listed).doesNotHaveDuplicates().isSubsetOf(mapped);
    }

    private static Stream<String> routes(Method handler) {
        RequestMapping mapping = AnnotatedElementUtils.findMergedAnnotation(handler, RequestMapping.class);
        if (mapping == null) {
            return Stream.empty();
        }
        assertThat(mapping.method()).as("the methods of %s", handler).isNotEmpty();
        return Stream.of(mapping.method())
                .flatMap(method -> Stream.of(mapping.path()).map(path -> RoleTable.pattern(method + " " + path)));
    }

    @Test
    void hasAColumnForEachRoleAndAKeyForEachOwn() throws IOException {
        assertThat(RoleTable.routes()).allSatisfy(route -> {
            assertThat(route.roles())
                    .containsKeys(
                            Stream.of(WorkGroup.values()).map(WorkGroup::id).toArray(String[]::new));
            assertThat(route.roles().containsValue(Access.OWN))
                    .as(route.name())
                    .isEqualTo(!route.keys().isEmpty());
        });
    }
}
