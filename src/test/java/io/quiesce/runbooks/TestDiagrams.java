package io.quiesce.runbooks;

import io.quiesce.inventory.Inventory;
import io.quiesce.run.step.StepCatalogue;
import io.quiesce.runbooks.rules.DeploymentRules;
import io.quiesce.runbooks.rules.RunbookRules;
import io.quiesce.runbooks.rules.model.Originals;
import java.util.Set;
import org.springframework.boot.test.context.TestConfiguration;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Primary;

/**
 * Exempts the small diagrams of other tests from the rules, because they use test-only steps. All other diagrams are
 * checked as in the product.
 */
@TestConfiguration(proxyBeanMethods = false)
public class TestDiagrams {

    private static final Set<String> LET_PASS = Set.of(
            "test.bpmn",
            "access/decide.bpmn20.xml",
            "decide.bpmn20.xml",
            "runs/ask.bpmn20.xml",
            "runs/tidy-up.bpmn20.xml",
            "only-start-rabbitmq.bpmn",
            "start-virtual-machines-in-test.bpmn");

    @Bean
    @Primary
    DeploymentRules rulesForAllButTestDiagrams(StepCatalogue steps, Inventory inventory, Originals originals) {
        RunbookRules rules = new RunbookRules(steps, inventory, originals);
        return submission -> submission.files().keySet().stream().anyMatch(LET_PASS::contains)
                ? java.util.List.of()
                : rules.violations(submission);
    }
}
