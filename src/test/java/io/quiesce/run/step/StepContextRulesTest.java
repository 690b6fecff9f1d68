package io.quiesce.run.step;

import static com.tngtech.archunit.core.domain.JavaClass.Predicates.belongToAnyOf;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noFields;

import io.quiesce.core.command.FanOut;
import io.quiesce.support.ProductClasses;
import java.time.Clock;
import org.junit.jupiter.api.Test;

class StepContextRulesTest {

    @Test
    void aStepTakesTimeAndFanOutFromItsContext() {
        noFields()
                .that()
                .areDeclaredInClassesThat()
                .implement(Step.class)
                .should()
                .haveRawType(belongToAnyOf(Clock.class, FanOut.class))
                .because("a step's constructor should show only what is special about the step")
                .check(ProductClasses.ALL);
    }
}
