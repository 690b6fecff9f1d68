package io.quiesce.run.lock;

import static io.quiesce.run.reload.InventoryOnDisk.cluster;
import static io.quiesce.run.reload.InventoryOnDisk.site;
import static io.quiesce.run.reload.InventoryOnDisk.text;
import static org.assertj.core.api.Assertions.assertThat;

import io.quiesce.core.facts.TimeFormat;
import io.quiesce.scenario.Desk;
import io.quiesce.scenario.Run;
import io.quiesce.story.SeriesStory;
import io.quiesce.story.StoryRun;
import io.quiesce.story.scripted.ScriptedCluster;
import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import org.camunda.bpm.engine.IdentityService;
import org.camunda.bpm.engine.identity.User;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.springframework.beans.factory.annotation.Autowired;

/** The base of the stories about the cluster hosts, which has a group for each right. */
abstract class ReservedClusterStory extends SeriesStory<ScriptedCluster> {

    static final String PLAN = "Task_ApprovePlan";
    static final String SHUTDOWN = "hosts-shutdown";

    /** Each group has the name of its key. */
    static final String RULES = "{ start: [start], answer: [answer], abort: [abort] }";

    @Autowired
    IdentityService identities;

    ReservedClusterStory() {
        super(clock -> new ScriptedCluster("hosts", clock, "db-1", "db-2"));
    }

    @Override
    public String inventory() {
        return inventory(RULES);
    }

    private static String inventory(String rules) {
        return text(
                cluster("hosts", "hosts", "db-1:10101", "db-2:10102") + "      approval: " + rules + "\n",
                cluster("web", "hosts", "web-1:10103") + "      approval: { start: [web] }\n",
                site("east", "[[hosts], [web]]"));
    }

    @BeforeEach
    @AfterEach
    void nothingIsHeldOrReported() {
        List.of("cluster_hold", "approval_in_advance", "power_failure", "power_failure_run", "refused_attempt")
                .forEach(table -> jdbc.sql("delete from " + table).update());
    }

    void setRules(String rules) {
        saveInventory(inventory(rules));
    }

    void dropTheCluster() {
        saveInventory(text(cluster("web", "hosts", "web-1:10103")));
    }

    /** Returns the login of somebody who is in exactly these groups. */
    String member(String... groups) {
        String login = "in." + String.join(".", groups);
        if (identities.createUserQuery().userId(login).count() == 0) {
            User user = identities.newUser(login);
            user.setPassword("lab");
            identities.saveUser(user);
            for (String group : groups) {
                if (identities.createGroupQuery().groupId(group).count() == 0) {
                    identities.saveGroup(identities.newGroup(group));
                }
                identities.createMembership(login, group);
            }
        }
        return login;
    }

    Desk desk(String... groups) {
        return new Desk(port, member(groups));
    }

    StoryRun started(String runbook) {
        Desk.Answer answer = desk("operator", "start").start(runbook, Map.of("cluster", "hosts", "reason", "work"));
        assertThat(answer.status()).as(answer.message()).isEqualTo(200);
        return storyOf(answer.body().path("id").asText(), "hosts");
    }

    StoryRun storyOf(String run, String cluster) {
        return new StoryRun(new Run(port, run, cluster), port, time, jdbc);
    }

    LocalDate today() {
        return LocalDate.ofInstant(hosts.timeOn("db-1"), TimeFormat.zone());
    }

    /** Returns the number of a new request for an approval in advance. */
    long askInAdvance() {
        desk("operator", "start").post("/in-advance?cluster=hosts&reason=batteries&until=" + today().plusDays(2), null);
        return jdbc.sql("select max(no) from approval_in_advance")
                .query(Long.class)
                .single();
    }
}
