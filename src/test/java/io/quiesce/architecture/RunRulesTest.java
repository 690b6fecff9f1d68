package io.quiesce.architecture;

import static com.tngtech.archunit.core.domain.JavaClass.Predicates.belongToAnyOf;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noFields;

import io.quiesce.core.command.FanOut;
import io.quiesce.record.transcript.Decisions;
import io.quiesce.run.gate.PlanCheck;
import io.quiesce.run.lock.Battery;
import io.quiesce.run.step.Step;
import io.quiesce.steps.support.StoredAbsences;
import io.quiesce.support.ProductClasses;
import java.time.Clock;
import org.junit.jupiter.api.Test;

class RunRulesTest {

    @Test
    void aStepInjectsNothingThatItsRunOffers() {
        noFields()
                .that()
                .areDeclaredInClassesThat()
                .implement(Step.class)
                .should()
                .haveRawType(belongToAnyOf(
                        Clock.class,
                        FanOut.class,
                        Battery.class,
                        Decisions.class,
                        PlanCheck.class,
                        StoredAbsences.class))
                .because("a step's constructor should show only what is special about the step")
                .check(ProductClasses.ALL);
    }
}
