package io.quiesce.scenario.browser;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.quiesce.core.basics.Json;
import io.quiesce.support.InEngine;
import io.quiesce.support.Part;
import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.camunda.bpm.engine.IdentityService;
import org.camunda.bpm.engine.ProcessEngine;
import org.camunda.bpm.engine.identity.User;
import org.camunda.bpm.engine.task.Task;
import org.camunda.bpm.model.bpmn.Bpmn;
import org.camunda.bpm.model.bpmn.BpmnModelInstance;
import org.camunda.spin.plugin.variable.SpinValues;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.openqa.selenium.By;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.web.server.LocalServerPort;

/** Every shipped question fits a laptop's screen, on the run's page and in Tasklist, however much it has to list. */
@InEngine
@Tag(Part.BROWSER)
class QuestionLayoutIT {

    private static final String SAMPLE = ".data.json";
    private static final String PERSON = "lena";

    @RegisterExtension
    final RealBrowser browser = new RealBrowser();

    private final OurPages pages = new OurPages(browser);
    private final List<String> deployments = new ArrayList<>();

    @LocalServerPort
    int port;

    @Autowired
    ProcessEngine engine;

    @BeforeEach
    void logIn() {
        IdentityService identities = engine.getIdentityService();
        User user = identities.newUser(PERSON);
        user.setPassword("lab");
        identities.saveUser(user);
        identities.createMembership(PERSON, "operator");
        pages.onALaptop();
        pages.logIn(port, PERSON, "lab");
    }

    @AfterEach
    void cleanUp() {
        deployments.forEach(id -> engine.getRepositoryService().deleteDeployment(id, true));
        engine.getIdentityService().deleteUser(PERSON);
    }

    @Test
    void headlineAdviceAndChoicesNeedNoScrolling() throws IOException {
        List<Task> tasks = new ArrayList<>();
        try (DirectoryStream<Path> samples = Files.newDirectoryStream(Path.of("forms"), "*" + SAMPLE)) {
            for (Path sample : samples) {
                tasks.add(ask(sample.getFileName().toString().replace(SAMPLE, "")));
            }
        }

        assertThat(tasks)
                .hasSizeGreaterThan(20)
                .allSatisfy(task -> assertFits(task, "/runs/" + task.getProcessInstanceId()));
        assertThat(tasks).allSatisfy(task -> assertFits(task, "/camunda/app/tasklist/default/#/?task=" + task.getId()));
    }

    private void assertFits(Task task, String path) {
        pages.open(port, path);
        pages.see(By.id("question-" + task.getId()));
        pages.see(By.linkText("Help with this question"));
        assertThat(pages.questionOutOfSight())
                .as("%s at %s", task.getName(), path)
                .isEmpty();
    }

    private Task ask(String form) throws IOException {
        String process = "layout-" + form;
        BpmnModelInstance diagram = Bpmn.createExecutableProcess(process)
                .name("Open vStorage: shut down environment")
                .startEvent()
                .userTask("Task_Ask")
                .name(form)
                .camundaFormRef(form)
                .camundaFormRefBinding("deployment")
                .camundaCandidateGroups("operator")
                .endEvent()
                .done();
        deployments.add(engine.getRepositoryService()
                .createDeployment()
                .addModelInstance("test.bpmn", diagram)
                .addString(form + ".form", Files.readString(Path.of("forms", form + ".form")))
                .deploy()
                .getId());
        String run = engine.getRuntimeService()
                .startProcessInstanceByKey(process, enlargedSample(form))
                .getId();
        return engine.getTaskService().createTaskQuery().processInstanceId(run).singleResult();
    }

    /** Adds 50 rows to each list, and makes messages and comments long. */
    private static Map<String, Object> enlargedSample(String form) throws IOException {
        Map<String, Object> variables = new HashMap<>();
        Json.readTree(form, Files.readString(Path.of("forms", form + SAMPLE))).forEachEntry((name, value) -> {
            value.forEachEntry((key, field) -> {
                if (field instanceof ArrayNode rows) {
                    rows.addAll(Collections.nCopies(50, rows.get(0)));
                } else if (key.equals("text") || key.equals("comment")) {
                    ((ObjectNode) value).put(key, (field.asText() + "\n").repeat(25));
                }
            });
            variables.put(
                    name,
                    value.isObject() ? SpinValues.jsonValue(value.toString()).create() : value.asText());
        });
        return variables;
    }
}
