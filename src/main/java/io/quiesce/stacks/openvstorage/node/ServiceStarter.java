package io.quiesce.stacks.openvstorage.node;

import io.quiesce.core.command.Command;
import io.quiesce.core.command.CommandLabel;
import io.quiesce.core.command.CommandLine;
import io.quiesce.core.command.CommandResult;
import io.quiesce.core.command.CommandResult.Exited;
import io.quiesce.core.command.CommandResult.NotStarted;
import io.quiesce.core.command.CommandRunner;
import io.quiesce.core.command.Reading;
import io.quiesce.core.command.Reading.NotRead;
import io.quiesce.core.command.Reading.Read;
import io.quiesce.core.command.Section;
import io.quiesce.core.command.Sections;
import io.quiesce.core.command.Sends;
import io.quiesce.stacks.openvstorage.node.Repair.Verb;
import io.quiesce.stacks.openvstorage.node.ServiceStatus.ServiceState;
import java.time.Duration;

/**
 * Runs one repair: reads the service's status, starts or restarts it if needed, and reads the status again. Only the
 * second status decides the outcome. The output of the start command is kept for the operator.
 *
 * <p>Upstart refuses to restart a stopped job, so there a restart is a stop, which may fail, and a start. A watcher's
 * start blocks until the masters are usable (docs/watchers.md of openvstorage/framework). Each command is therefore
 * killed after a timeout. That undoes nothing: the init system carries on with the job.
 */
@Sends(value = "systemctl start, restart", source = "systemd 252, systemctl(1)", seen = "252")
@Sends(value = "service … start, stop, status", source = "sysvinit-utils, service(8)", seen = "3.06")
public final class ServiceStarter {

    private static final Duration PROBE_DEADLINE = Duration.ofSeconds(40);
    private static final Duration MARGIN = Duration.ofSeconds(20);
    private static final String WHAT = "a repair";
    private static final int KILLED = 137;
    private static final int SHOWN_CHARACTERS = 2_000;

    private final CommandRunner runner;

    public ServiceStarter(CommandRunner runner) {
        this.runner = runner;
    }

    /** Runs the repair. The start or restart is sent as a change, which runs only once for each command id. */
    public Reading<RepairOutcome> repair(Repair repair) {
        Reading<ServiceStatus> before = probe(repair);
        if (before instanceof NotRead<ServiceStatus> failed) {
            return new NotRead<>("nothing was done: " + failed.why(), failed.result());
        }
        ServiceStatus status = before.orElseThrow();
        if (status.state() == ServiceState.NOT_INSTALLED) {
            return new Read<>(new RepairOutcome.NotInstalled(status.statusLine()));
        }
        if (repair.verb() == Verb.START && status.running()) {
            return new Read<>(new RepairOutcome.ServiceRanAlready(status.statusLine()));
        }
        if (repair.verb() == Verb.START && status.state() == ServiceState.STARTING) {
            return new Read<>(new RepairOutcome.ServiceWaits(status.statusLine()));
        }
        boolean startWouldWait = status.state() == ServiceState.RESTARTS_LATER;
        return startAndVerify(startWouldWait ? Repair.restart(repair.target(), repair.service()) : repair);
    }

    private Reading<RepairOutcome> startAndVerify(Repair repair) {
        String id = CommandLabel.build(repair.verb() == Verb.START ? "start" : "restart", repair.service());
        long commands = repair.verb() == Verb.START ? 1 : 2;
        Duration deadline = MARGIN.plusSeconds(commands * timeoutSeconds(repair.service()));
        CommandResult result = runner.run(
                repair.target(),
                Command.change(id, script(repair), deadline)
                        .wrapping(CommandLine.build(
                                        "service", repair.service(), repair.verb() == Verb.START ? "start" : "restart")
                                + ", or systemctl")
                        .describedAs((repair.verb() == Verb.START ? "Start" : "Restart") + " the service "
                                + repair.service()));
        if (result instanceof NotStarted) {
            return new NotRead<>(Reading.endingText(result), result);
        }
        Reading<ServiceStatus> after = probe(repair);
        if (after instanceof NotRead<ServiceStatus> failed) {
            return new NotRead<>("the result is unknown: " + failed.why(), failed.result());
        }
        return new Read<>(outcome(after.orElseThrow(), output(result)));
    }

    private static RepairOutcome outcome(ServiceStatus status, String start) {
        return switch (status.state()) {
            case RUNNING -> new RepairOutcome.ServiceRuns(status.statusLine());
            case STARTING -> new RepairOutcome.ServiceWaits(status.statusLine());
            case STOPPED, FAILED, RESTARTS_LATER, NOT_INSTALLED ->
                new RepairOutcome.StillDown(status.statusLine(), start);
        };
    }

    private Reading<ServiceStatus> probe(Repair repair) {
        String service = repair.service();
        String script = Sections.PRELUDE + "SYSTEMD_PAGER=cat; export SYSTEMD_PAGER\nsection status "
                + Daemons.statusCommand(service) + "\n" + Sections.END;
        Command command = Command.readOnly(
                        CommandLabel.build("status", service),
                        runner.probeTimeouts().scaleLimits(script),
                        PROBE_DEADLINE)
                .describedAs("Check the service " + service);
        return Reading.readable(() -> Reading.of(runner.runProbe(repair.target(), command), exited -> {
            Section status = Sections.read(WHAT, exited).get(WHAT, "status");
            return Daemons.status(service, status, exited);
        }));
    }

    /**
     * The script writes directly to the job's stored output, because the started daemon would hold a pipe open. The
     * daemon is launched so that it survives when the run's own processes are ended.
     */
    static String script(Repair repair) {
        String service = repair.service();
        int seconds = timeoutSeconds(service);
        boolean start = repair.verb() == Verb.START;
        return "if [ \"$(cat /proc/1/comm)\" = systemd ]; then\n"
                + command(start ? seconds : 2 * seconds, "systemctl", start ? "start" : "restart", service)
                + "else\n"
                + (start ? "" : command(seconds, "service", service, "stop"))
                + command(seconds, "service", service, "start")
                + "fi\n";
    }

    private static String command(int seconds, String program, String first, String second) {
        String limit = Integer.toString(seconds);
        return "  " + CommandLine.leavingDaemon("timeout", "-s", "KILL", limit, program, first, second) + "\n";
    }

    /**
     * RabbitMQ needs 30 s or more to find its peers, and a volumedriver must restart its volumes. A watcher gets little
     * time, because its start blocks until the masters are usable.
     */
    private static int timeoutSeconds(String service) {
        if (service.equals("rabbitmq-server")) {
            return 90;
        }
        if (service.startsWith("ovs-volumedriver_")) {
            return 120;
        }
        return Layer.of(service) == Layer.WATCHER ? 30 : 60;
    }

    private static String output(CommandResult result) {
        if (!(result instanceof Exited exited)) {
            return Reading.endingText(result);
        }
        String text = (exited.out().text() + exited.err().text()).strip();
        String tail = text.substring(Math.max(0, text.length() - SHOWN_CHARACTERS));
        return exited.code() == KILLED ? (tail + "\nkilled, since it did not end in time").strip() : tail;
    }
}
