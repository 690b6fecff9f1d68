package io.quiesce.app.cli.inventory;

import static org.assertj.core.api.Assertions.assertThat;

import io.quiesce.steps.support.JavaStack;
import io.quiesce.support.ProductClasses;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.springframework.context.annotation.Bean;
import org.springframework.util.ReflectionUtils;

class BuiltInStacksTest {

    @Test
    void hasEachStackThatABeanDeclares() {
        List<Object> ofBeans = ProductClasses.ALL.stream()
                .flatMap(type -> type.getMethods().stream())
                .filter(method -> method.isAnnotatedWith(Bean.class)
                        && method.getRawReturnType().isEquivalentTo(JavaStack.class))
                .map(method -> ReflectionUtils.invokeMethod(method.reflect(), null))
                .toList();

        assertThat(ofBeans).isNotEmpty().containsExactlyInAnyOrderElementsOf(BuiltInStacks.declared());
    }
}
