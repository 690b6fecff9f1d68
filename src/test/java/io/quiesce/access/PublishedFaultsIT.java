package io.quiesce.access;

import java.io.ByteArrayInputStream;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Published faults of libraries that have no free release with a fix. */
class PublishedFaultsIT extends WithDecideRunbook {

    /** CVE-2026-109431. */
    @ParameterizedTest
    @CsvSource({"editor, 404", "powersupply, 404", "auditor, 200", "operator, 200"})
    void onlyPeopleWhoSeeATaskReadItsCommentsAndAttachments(String group, int status) {
        newcomer("reader", "a-password", group);
        String run = startedRun();
        String task = openTask();
        String comment = tasks.createComment(task, run, "the disk is failing").getId();
        String attachment = tasks.createAttachment("text", task, run, "log", "", new ByteArrayInputStream(new byte[1]))
                .getId();
        Browser reader = Browser.basic(port, "reader", "a-password");

        for (String part :
                List.of("/comment/" + comment, "/attachment/" + attachment, "/attachment/" + attachment + "/data")) {
            assertStatus(status, reader.get(REST + "/task/" + task + part));
        }
    }

    /** CVE-2026-59413. */
    @ParameterizedTest
    @ValueSource(strings = {"liveness?path=", "readiness?path=db", "liveness?a=1&p%61th="})
    void aProbeWithoutALoginCannotSelectAnotherPartOfTheHealth(String probe) {
        assertStatus(401, Browser.anonymous(port).get("/actuator/health/" + probe));
    }

    @Test
    void aProbeMayCarryOtherParameters() {
        assertStatus(200, Browser.anonymous(port).get("/actuator/health/liveness?nocache=1"));
    }
}
