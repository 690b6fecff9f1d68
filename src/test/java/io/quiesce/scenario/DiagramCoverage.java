package io.quiesce.scenario;

import java.io.IOException;
import java.nio.file.Files;
import java.sql.Timestamp;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.TestInfo;
import org.springframework.jdbc.core.simple.JdbcClient;

/** Saves what the runs of a scenario or a story have reached, for the two tests that evaluate the whole matrix. */
public final class DiagramCoverage {

    private static final boolean ALL_TESTS = Boolean.getBoolean("allTests");

    private DiagramCoverage() {}

    /** @param begun when the test began, by the engine's clock */
    public static void record(TestInfo test, JdbcClient jdbc, int port, Instant begun) throws IOException {
        if (ALL_TESTS) {
            String testClass = test.getTestClass().orElseThrow().getSimpleName();
            saveFlowNodes(testClass + "-" + test.getTestMethod().orElseThrow().getName(), jdbc);
            saveRecords(testClass, jdbc, port, begun);
        }
    }

    /** For {@link ReachedFlowNodesIT}. Each test has its own file, so that running one again keeps what others reached. */
    private static void saveFlowNodes(String name, JdbcClient jdbc) throws IOException {
        Files.createDirectories(ReachedFlowNodesIT.REACHED);
        List<String> reached = jdbc.sql("select distinct proc_def_key_ || ' ' || act_id_ from act_hi_actinst")
                .query(String.class)
                .list();
        Files.write(ReachedFlowNodesIT.REACHED.resolve(name + ".txt"), reached);
    }

    /** For {@link DrawnPathsIT}. Runs that are still active when their test ends are left out. */
    private static void saveRecords(String testClass, JdbcClient jdbc, int port, Instant begun) throws IOException {
        Files.createDirectories(DrawnPathsIT.RECORDS);
        List<String> runs = jdbc.sql(
                        "select proc_inst_id_ from act_hi_procinst where super_process_instance_id_ is null"
                                + " and end_time_ is not null and start_time_ >= ?")
                .param(Timestamp.from(begun))
                .query(String.class)
                .list();
        for (String run : runs) {
            Files.write(
                    DrawnPathsIT.RECORDS.resolve(testClass + "-" + run + ".html"),
                    new Desk(port, "auditor").file("/runs/" + run + "/record.html"));
        }
    }
}
