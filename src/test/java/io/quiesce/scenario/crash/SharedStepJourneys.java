package io.quiesce.scenario.crash;

import static io.quiesce.scenario.crash.Journey.ABORT;
import static io.quiesce.scenario.crash.Journey.NOTHING;
import static io.quiesce.scenario.crash.Journey.answer;
import static io.quiesce.scenario.crash.Journey.one;

import io.quiesce.scenario.LabHosts;
import io.quiesce.scenario.crash.Journey.Answer;
import io.quiesce.scenario.crash.Journey.Route;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

/** The journeys through the runbooks for Ceph and plain hosts, which consist of the shared steps. */
final class SharedStepJourneys {

    private static final String CEPH = "ceph-lab";
    private static final String HOSTS = "hosts-lab";

    private static final Map<String, Object> WHOLE = Map.of("drainLimit", "PT2S");
    private static final Map<String, Object> OSD_HOST = Map.of("node", "ce-4", "drainLimit", "PT2S");
    private static final Map<String, Object> PATCHING = Map.of("node", "db-1", "patch", true);

    private static final Map<String, List<Answer>> PATIENT =
            Map.of("Task_ApprovePlan", one("approve"), "Task_DecideLongWait", one("wait"));
    private static final Map<String, List<Answer>> ABORTING = Map.of("Task_ApprovePlan", one(ABORT));
    private static final Map<String, List<Answer>> ABANDONING = Map.of(
            "Task_ApprovePlan", one("approve"),
            "Task_DecideLongWait", List.of(answer("wait"), answer("abandon")),
            "Task_ResolveFailure", one("abandon"));

    /** Each runbook is aborted, abandoned and run to its end, so that every step of it is reached. */
    static final List<Route> ALL = List.of(
            new Route(
                    CEPH,
                    List.of(
                            aborted("ceph-stop-host", OSD_HOST, "End_StopAborted"),
                            abandoned("ceph-stop-host", OSD_HOST, "End_StopAbandoned", "ce-4", "ignores-shutdown"),
                            done("ceph-stop-host", OSD_HOST, "End_HostIsOff", mend("ce-4", "ignores-shutdown")),
                            aborted("ceph-start-host", OSD_HOST, "End_StartAborted"),
                            abandoned("ceph-start-host", OSD_HOST, "End_StartAbandoned", "ce-4", "bmc-dead"),
                            done("ceph-start-host", OSD_HOST, "End_HostIsBack", mend("ce-4", "bmc-dead")),
                            aborted("ceph-shutdown", WHOLE, "End_ShutdownAborted"),
                            abandoned("ceph-shutdown", WHOLE, "End_ShutdownAbandoned", "ce-c1", "image-held"),
                            done("ceph-shutdown", WHOLE, "End_ClusterIsOff", mend("ce-c1", "image-held")),
                            aborted("ceph-restart", WHOLE, "End_RestartAborted"),
                            abandoned("ceph-restart", WHOLE, "End_RestartAbandoned", "ce-4", "bmc-dead"),
                            done("ceph-restart", WHOLE, "End_ClusterIsBack", mend("ce-4", "bmc-dead")))),
            new Route(
                    HOSTS,
                    List.of(
                            aborted("hosts-shutdown", WHOLE, "End_ShutdownAborted"),
                            abandoned(
                                    "hosts-shutdown", WHOLE, "End_ShutdownAbandoned", "db-1", "service-will-not-stop"),
                            done("hosts-shutdown", WHOLE, "End_HostsAreOff", mend("db-1", "service-will-not-stop")),
                            aborted("hosts-restart", WHOLE, "End_RestartAborted"),
                            abandoned("hosts-restart", WHOLE, "End_RestartAbandoned", "db-2", "bmc-dead"),
                            done("hosts-restart", WHOLE, "End_HostsAreBack", mend("db-2", "bmc-dead")),
                            aborted("hosts-reboot-host", PATCHING, "End_RebootAborted"),
                            abandoned("hosts-reboot-host", PATCHING, "End_RebootAbandoned", "db-1", "patch-fails"),
                            done("hosts-reboot-host", PATCHING, "End_HostIsBack", mend("db-1", "patch-fails")))));

    /** The ordinary shutdown of both clusters. */
    static final List<Route> SHUTDOWNS = List.of(
            new Route(CEPH, List.of(done("ceph-shutdown", Map.of(), "End_ClusterIsOff", NOTHING))),
            new Route(HOSTS, List.of(done("hosts-shutdown", Map.of(), "End_HostsAreOff", NOTHING))));

    static final Route REBOOT =
            new Route(HOSTS, List.of(done("hosts-reboot-host", PATCHING, "End_HostIsBack", NOTHING)));

    private SharedStepJourneys() {}

    private static Journey done(String runbook, Map<String, Object> values, String end, Consumer<LabHosts> prepare) {
        return new Journey(runbook, runbook, clusterOf(runbook), values, PATIENT, end, prepare);
    }

    private static Journey aborted(String runbook, Map<String, Object> values, String end) {
        return new Journey(runbook + ", aborted", runbook, clusterOf(runbook), values, ABORTING, end, NOTHING);
    }

    private static Journey abandoned(
            String runbook, Map<String, Object> values, String end, String node, String fault) {
        Consumer<LabHosts> prepare = hosts -> hosts.fault(node, fault, Map.of());
        return new Journey(runbook + ", abandoned", runbook, clusterOf(runbook), values, ABANDONING, end, prepare);
    }

    private static Consumer<LabHosts> mend(String node, String fault) {
        return hosts -> hosts.mend(node, fault);
    }

    private static String clusterOf(String runbook) {
        return runbook.startsWith("ceph") ? CEPH : HOSTS;
    }
}
