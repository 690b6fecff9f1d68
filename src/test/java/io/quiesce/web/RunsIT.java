package io.quiesce.web;

import io.quiesce.Quiesce;
import io.quiesce.runbooks.TestDiagrams;
import io.quiesce.support.Part;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.camunda.bpm.engine.AuthorizationService;
import org.camunda.bpm.engine.RepositoryService;
import org.camunda.bpm.engine.authorization.Permissions;
import org.camunda.bpm.engine.authorization.Resources;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.boot.test.context.SpringBootTest.WebEnvironment;
import org.springframework.context.annotation.Import;
import org.springframework.test.context.DynamicPropertyRegistry;
import org.springframework.test.context.DynamicPropertySource;

/** Runs the cases of all subjects. They are interfaces, so that they share one application on each database. */
@SpringBootTest(
        classes = Quiesce.class,
        webEnvironment = WebEnvironment.RANDOM_PORT,
        properties = {
            "spring.datasource.url=jdbc:h2:mem:runs",
            "server.address=127.0.0.1",
            "quiesce.lab=true",
            "camunda.bpm.job-execution.enabled=false"
        })
@Import(TestDiagrams.class)
@Tag(Part.STORIES)
class RunsIT extends WithPages
        implements RunSearchCases,
                LiveRunCases,
                RunCommandCases,
                StepCases,
                RunDownloadCases,
                RunPageCases,
                FrontPageCases,
                RunAbortCases {

    @TempDir
    static Path directory;

    @DynamicPropertySource
    static void inventory(DynamicPropertyRegistry properties) throws IOException {
        Path identity = Files.writeString(directory.resolve("identity"), "not a key\n");
        Path knownHosts = Files.writeString(directory.resolve("known_hosts"), "");
        Path inventory = Files.writeString(directory.resolve("inventory.yml"), """
                quiesce:
                  ssh: { user: root, identity: %s, known-hosts: %s }
                  clusters:
                    - name: ovs-lab
                      stack: open-vstorage
                      nodes:
                        - { name: ovs-m1, address: 127.0.0.1, port: 1, roles: [master] }
                """.formatted(identity, knownHosts));
        properties.add("quiesce.inventory", inventory::toString);
    }

    @BeforeEach
    void peopleAndProcesses() {
        person("olga", "operator");
        mayStart("olga");
        person("arno", "approver");
        person("aude", "auditor");
        person("edda", "editor");
        bean(RepositoryService.class)
                .createDeployment()
                .name("tidy-up")
                .addClasspathResource("runs/tidy-up.bpmn20.xml")
                .addClasspathResource("runs/sweep.bpmn20.xml")
                .enableDuplicateFiltering(false)
                .deploy();
    }

    private void mayStart(String person) {
        if (bean(AuthorizationService.class)
                        .createAuthorizationQuery()
                        .userIdIn(person)
                        .resourceType(Resources.PROCESS_INSTANCE)
                        .count()
                == 0) {
            grant(person, Resources.PROCESS_INSTANCE, Permissions.CREATE);
            grant(person, Resources.PROCESS_DEFINITION, Permissions.CREATE_INSTANCE);
        }
    }
}
