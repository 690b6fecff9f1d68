package io.quiesce.architecture;

import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaModifier;
import io.quiesce.run.step.Step;
import io.quiesce.support.ProductClasses;
import org.camunda.bpm.engine.delegate.JavaDelegate;
import org.junit.jupiter.api.Test;

/** The code uses the manual's words and Java's naming conventions. */
class NamingRulesTest {

    private static final String WITH_OLDER_WORD =
            ".*(Act|Debt|Matter|Lease|Survey|Surveyed|Notice|Pretended)s?([A-Z].*)?";

    /** Diagrams refer to a step by its class name. */
    @Test
    void onlyStepsKeepOlderWords() {
        assertThat(ProductClasses.ALL)
                .filteredOn(type -> type.getSimpleName().matches(WITH_OLDER_WORD))
                .isNotEmpty()
                .allMatch(type -> type.isAssignableTo(Step.class) || type.isAssignableTo(JavaDelegate.class));
    }

    /** Camunda's REST API sends the name of the one exemption to clients, as the error's {@code type}. */
    @Test
    void exceptionsEndInException() {
        assertThat(ProductClasses.ALL)
                .filteredOn(type -> type.isAssignableTo(Exception.class)
                        != type.getSimpleName().endsWith("Exception"))
                .extracting(JavaClass::getSimpleName)
                .containsExactly("RequestRefused");
    }

    @Test
    void onlyStaticMethodsAreCalledOf() {
        assertThat(ProductClasses.ALL.stream().flatMap(type -> type.getMethods().stream()))
                .filteredOn(method -> method.getName().equals("of"))
                .isNotEmpty()
                .allMatch(method -> method.getModifiers().contains(JavaModifier.STATIC));
    }
}
