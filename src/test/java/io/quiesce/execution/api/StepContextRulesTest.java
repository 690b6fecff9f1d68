package io.quiesce.execution.api;

import static com.tngtech.archunit.core.domain.JavaClass.Predicates.belongToAnyOf;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noFields;

import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.core.importer.ImportOption;
import io.quiesce.command.FanOut;
import io.quiesce.execution.changes.OpenChanges;
import java.time.Clock;
import org.junit.jupiter.api.Test;

class StepContextRulesTest {

    private static final JavaClasses CLASSES = new ClassFileImporter()
            .withImportOption(ImportOption.Predefined.DO_NOT_INCLUDE_TESTS)
            .withImportOption(location -> location.contains("/execution/") || location.contains("/steps/"))
            .importPackages("io.quiesce");

    @Test
    void ofExecutionOnlyTheContextKnowsClustersAndPlans() {
        noClasses()
                .that()
                .resideInAPackage("io.quiesce.execution..")
                .and()
                .doNotBelongToAnyOf(StepContext.class, StepServices.class, ApprovedPlans.class, OpenChanges.class)
                .should()
                .dependOnClassesThat()
                .resideInAnyPackage("io.quiesce.inventory..", "io.quiesce.lease..", "io.quiesce.plan..")
                .because("the context hands them to a step, and moving a token does not depend on them")
                .check(CLASSES);
    }

    @Test
    void aStepTakesTimeAndFanOutFromItsContext() {
        noFields()
                .that()
                .areDeclaredInClassesThat()
                .implement(Step.class)
                .should()
                .haveRawType(belongToAnyOf(Clock.class, FanOut.class))
                .because("a step's constructor should show only what is special about the step")
                .check(CLASSES);
    }
}
