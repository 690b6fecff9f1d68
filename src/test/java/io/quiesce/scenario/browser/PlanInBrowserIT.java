package io.quiesce.scenario.browser;

import static org.assertj.core.api.Assertions.assertThat;

import io.quiesce.scenario.Run;
import io.quiesce.scenario.hosts.DrawnScenarioIT;
import io.quiesce.steps.support.ApplicationCode;
import io.quiesce.support.Part;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.camunda.bpm.model.bpmn.BpmnModelInstance;
import org.camunda.bpm.model.bpmn.instance.UserTask;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.openqa.selenium.By;

/** An approver sees the stored plan and the edits of a runbook in a real browser, whichever form the task has. */
@Tag(Part.BROWSER)
class PlanInBrowserIT extends DrawnScenarioIT {

    private static final String COMMAND = "echo '<b>" + "long ".repeat(150) + "</b>' > note";

    @RegisterExtension
    final RealBrowser browser = new RealBrowser();

    private final OurPages pages = new OurPages(browser);

    @Test
    void thePageOfTheRunAndTasklistShowAnAddedCommandWholeAndAsText() throws IOException {
        BpmnModelInstance edited = drawn(
                "hosts-shutdown",
                Map.of("ID", "hosts-shutdown", "Name", "Shut down hosts"),
                "Call_Applications",
                List.of(List.of("Call_Note", "Leave a note", "Run command, ask if it fails")),
                List.of(
                        List.of("Call_Note", "Nodes", "all"),
                        List.of("Call_Note", "Command", COMMAND),
                        List.of("Call_Note", "Does it change something?", "yes")));

        edited.<UserTask>getModelElementById("Task_ApprovePlan").setCamundaFormRef("our-approval");
        String form =
                Files.readString(Path.of("forms/approve-plan.form")).replace("\"approve-plan\"", "\"our-approval\"");
        deployed("hosts-shutdown", edited, Map.of("our-approval.form", form), 200);
        Run run = start("hosts-shutdown", START);
        run.awaitTask("Task_ApprovePlan");

        pages.logIn(port, "operator", "lab");
        for (String page : List.of("/runs/" + run.id(), "/runs/" + run.id() + "/plan")) {
            pages.open(port, page);
            seesTheEdit();
            Axe.findsNothingSerious(browser.driver());
        }
        pages.open(port, "/camunda/app/tasklist/default/");
        new Tasklist(browser.driver(), port).open("Approve plan");
        seesTheEdit();
        pages.sees(By.cssSelector("[data-plan-of]"), "You approve the plan above");
        pages.sees(By.cssSelector(".form-pane [data-plan-of]"), "may answer.");

        run.decide("operator", "Task_ApprovePlan", "reject");
        assertThat(run.end()).isEqualTo("End_PlanWasRejected");
    }

    private void seesTheEdit() {
        pages.sees(By.cssSelector(".plan-steps .plan-added"), "Leave a note");
        pages.reads(By.cssSelector(".plan-steps .plan-added pre"), COMMAND);
        pages.sees(By.cssSelector(".plan-findings"), ApplicationCode.RUNS.text("ledger", "db-1"));
    }
}
