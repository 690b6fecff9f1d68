package io.quiesce.app.cli.inventory;

import static org.assertj.core.api.Assertions.assertThat;

import io.quiesce.steps.support.StackSupport;
import io.quiesce.support.ProductClasses;
import java.lang.reflect.Constructor;
import java.util.HashMap;
import java.util.Map;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.springframework.stereotype.Component;

class BuiltInStacksTest {

    @Test
    void saysWhatTheBeansSay() throws ReflectiveOperationException {
        Map<Object, Object> ofBeans = new HashMap<>();
        for (var type : ProductClasses.ALL.get(StackSupport.class).getAllSubclasses()) {
            if (type.isAnnotatedWith(Component.class)) {
                Constructor<?> constructor = type.reflect().getDeclaredConstructors()[0];
                constructor.setAccessible(true);
                StackSupport bean = (StackSupport) constructor.newInstance(new Object[constructor.getParameterCount()]);
                ofBeans.put(bean.stack(), bean.runbooks());
            }
        }

        assertThat(ofBeans)
                .isNotEmpty()
                .isEqualTo(BuiltInStacks.supports().stream()
                        .collect(Collectors.toMap(StackSupport::stack, StackSupport::runbooks)))
                .containsOnlyKeys(BuiltInStacks.stacks());
    }
}
