package io.quiesce.simulation;

import static io.quiesce.simulation.CephState.DAEMONS;
import static io.quiesce.simulation.CephState.LEDGER;
import static io.quiesce.simulation.CephState.MONITORS;
import static io.quiesce.simulation.CephState.OSDS;

import io.quiesce.core.command.Command;
import io.quiesce.core.command.CommandResult;
import io.quiesce.core.command.CommandResult.Exited;
import io.quiesce.core.command.Output;
import io.quiesce.core.command.Target;
import io.quiesce.simulation.CephState.Daemon;
import io.quiesce.simulation.Hazard.Excuse;
import io.quiesce.story.scripted.ScriptedCeph;
import java.time.Clock;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/** Answers Ceph's scripts by their names, from a {@link CephState}. Unit tests and the lab test the scripts themselves. */
final class CephScripts extends ScriptedCeph {

    private static final int WARNING = 1;
    private static final int CRITICAL = 2;
    private static final int UNKNOWN = 3;
    private static final String RESTART = "ceph-restart";
    private static final String START_HOST = "ceph-start-host ";

    final CephState state;

    // What the scripts keep in the config-key quiesce/before
    private final Set<String> stoppedHosts = new HashSet<>();
    private final Set<Daemon> downBefore = new HashSet<>();
    private boolean isShuttingDown;

    private List<String> skipped = List.of();
    private boolean goesOn;
    private boolean hasClientLeft;

    CephScripts(Clock clock) {
        super(clock);
        state = new CephState(clock, this::isUp);
    }

    /** Whether a shutdown has begun, and no check has seen the cluster without its client since. */
    boolean cutsClientOff() {
        return isShuttingDown && !hasClientLeft && runs(LEDGER);
    }

    @Override
    public void booted(String node) {
        state.booted(node);
    }

    @Override
    public void catchUp() {
        if (!isUp(CephState.CLIENT) && runs(LEDGER)) {
            stopWorkload(LEDGER);
        }
    }

    @Override
    public synchronized CommandResult run(Target target, Command command) {
        command.script()
                .ifPresent(call -> skipped = List.of(
                        call.environment().getOrDefault("QUIESCE_SKIPPED", "").split("\\s+")));
        command.script().ifPresent(call -> goesOn = call.environment().containsKey("QUIESCE_GO_ON"));
        return super.run(target, command);
    }

    @Override
    protected CommandResult script(String node, String script, List<String> arguments) {
        List<String> hosts = arguments.stream().filter(nodes()::contains).toList();
        List<Daemon> own = CephState.on(List.of(node));
        List<Daemon> chosen = own.stream()
                .filter(daemon ->
                        !arguments.isEmpty() && String.join(" ", arguments).contains(daemon.kind()))
                .toList();
        return switch (script) {
            case "check-guests" -> prints("No guest runs.");
            case "check-requirements" -> ok();
            case "check-daemons" -> report(WARNING, state.down(own), START_HOST + node);
            case "check-stopped" -> own.stream().anyMatch(state::runs) ? says(CRITICAL, "Daemons still run.") : ok();
            case "stop-daemons" -> change(script, () -> chosen.forEach(state::stop));
            case "start-daemons" ->
                change(
                        script,
                        () -> chosen.stream()
                                .filter(daemon -> arguments.get(0).contains(daemon.kind()))
                                .forEach(state::start));
            default ->
                state.hasQuorum() ? runClusterScript(script, arguments, hosts) : withoutQuorum(script, arguments);
        };
    }

    private static Exited withoutQuorum(String script, List<String> arguments) {
        String sentence = "The monitors have no quorum.";
        return switch (script) {
            case "check-quorum" -> says(CRITICAL, sentence, "remedy: " + RESTART);
            case "may-stop", "check-monitors-back", "check-host-back" -> says(CRITICAL, sentence, "object: quorum");
            default ->
                arguments.contains("--start")
                        ? ok()
                        : says(script.matches("check-.*|list-last") ? UNKNOWN : 1, sentence);
        };
    }

    private Exited runClusterScript(String script, List<String> arguments, List<String> hosts) {
        return switch (script) {
            case "may-stop", "check-may-reboot" -> withLife(mayStop(hosts, true), hosts);
            case "check-health" -> withLife(ok(), List.of());
            case "check-ok-to-stop" -> mayStop(hosts, false);
            case "check-host",
                    "check-roles",
                    "check-layout",
                    "check-unknown-clients",
                    "check-cephfs-back",
                    "wait-for-peering" -> ok();
            case "check-quorum" -> report(WARNING, state.down(MONITORS), remedy(state.down(MONITORS)));
            case "check-data" -> report(isInactive() ? CRITICAL : WARNING, state.down(OSDS), remedy(state.down(OSDS)));
            case "check-flags" -> flags(String.join("", arguments));
            case "check-pgs-clean" ->
                isPastClients()
                                || (goesOn && !isInactive())
                                || (state.down(OSDS).isEmpty()
                                        && state.recovering().isEmpty())
                        ? ok()
                        : notClean();
            case "check-pgs-back", "check-recovered" ->
                state.servesWithout(List.of()) && state.recovering().isEmpty() ? ok() : notClean();
            case "check-no-clients" -> clients();
            case "check-monitors-back" -> awaited(MONITORS, hosts);
            case "check-osds-back" -> awaited(OSDS, hosts);
            case "check-host-back" -> awaited(DAEMONS, hosts);
            case "list-last" -> prints("The active manager is on ce-1.", "node: ce-1: active MGR");
            case "list-daemons" -> prints("*");
            case "record-state" -> change(script, this::recordShutdown);
            case "take-cephfs-down" -> change(script, () -> state.isCephFsDown = true);
            case "set-noout" -> change(script, () -> state.hasGlobalNoout = true);
            case "prepare-reboot" ->
                arguments.contains("--asked") || mayStop(hosts, false).equals(ok())
                        ? change(script, () -> setNoout(hosts))
                        : says(1, "The cluster cannot spare the host.");
            case "set-host-noout" -> change(script, () -> setNoout(hosts));
            case "fail-over-manager" -> change(script, () -> {});
            case "restore" -> restore(hosts);
            default -> throw new AssertionError("the model of Ceph does not know the script " + script);
        };
    }

    // Checks

    private Exited mayStop(List<String> hosts, boolean warns) {
        List<Hazard> hazards = state.hazardsWithout(hosts);
        List<Daemon> others = state.down(DAEMONS).stream()
                .filter(daemon -> !hosts.contains(daemon.host()))
                .toList();
        return hazards.stream()
                .filter(hazard -> hazard.excuse() == Excuse.NONE)
                .findFirst()
                .map(hazard -> says(
                        CRITICAL,
                        "Without them, " + hazard.kind() + ".",
                        "object: " + hazard.object(),
                        remedyLine(remedy(others))))
                .orElseGet(() -> warns && !hazards.isEmpty() ? report(WARNING, others, remedy(others)) : ok());
    }

    /** Only may-stop is refused for a merge. It does not count slow operations against a host that Quiesce has drained. */
    private Exited withLife(Exited answer, List<String> going) {
        if (answer.code() == CRITICAL) {
            return answer;
        }
        if (state.merge.lasts() && !going.isEmpty()) {
            return says(CRITICAL, "1 PG is peering or merging.", "object: peering PGs", "wait: yes");
        }
        String codes = (state.isScrubOverdue ? "object: PG_NOT_DEEP_SCRUBBED\n" : "")
                + (state.holdsSlowOperationsAgainst(going) ? "object: SLOW_OPS\n" : "")
                + (state.clockSkew.lasts() ? "object: MON_CLOCK_SKEW" : "");
        return codes.isEmpty()
                ? answer
                : says(
                        WARNING,
                        answer.ok() ? "HEALTH_WARN." : answer.out().text().strip(),
                        codes);
    }

    private Exited flags(String part) {
        if (state.hasGlobalNoout && part.matches("|--only=noout")) {
            return says(WARNING, "noout is set.", "object: noout is set", remedyLine(RESTART));
        }
        if (state.isCephFsDown && part.matches("|--only=cephfs")) {
            return says(WARNING, "CephFS is down.", "object: CephFS is down", remedyLine(RESTART));
        }
        return state.noout.stream()
                .filter(host -> part.matches("|--only=noout"))
                .findFirst()
                .map(host -> says(
                        WARNING,
                        "noout is set on %s.".formatted(host),
                        "object: noout is set on " + host,
                        remedyLine(START_HOST + host)))
                .orElseGet(CephScripts::ok);
    }

    private Exited clients() {
        hasClientLeft = hasClientLeft || !runs(LEDGER);
        return runs(LEDGER) && !isPastClients() ? says(CRITICAL, "One client is left.", "object: ledger") : ok();
    }

    private Exited awaited(List<Daemon> daemons, List<String> hosts) {
        return report(
                CRITICAL,
                state.down(daemons).stream()
                        .filter(daemon -> hosts.isEmpty() || hosts.contains(daemon.host()))
                        .filter(daemon -> !downBefore.contains(daemon) && !skipped.contains(daemon.host()))
                        .toList(),
                "");
    }

    private boolean isInactive() {
        return !state.servesWithout(List.of());
    }

    private boolean isPastClients() {
        return state.hasGlobalNoout && state.down(OSDS).size() * 2 > OSDS.size();
    }

    private String remedy(Collection<Daemon> down) {
        List<String> hosts = down.stream().map(Daemon::host).distinct().toList();
        if (hosts.isEmpty()) {
            return "";
        }
        return hosts.stream()
                .filter(host -> !state.hasGlobalNoout && (hosts.size() == 1 || stoppedHosts.contains(host)))
                .findFirst()
                .map(START_HOST::concat)
                .orElse(RESTART);
    }

    // Changes

    /** What an earlier run has stopped does not count as down before. */
    private void record() {
        List<Daemon> down = state.down(DAEMONS);
        downBefore.retainAll(down);
        down.stream()
                .filter(daemon -> !state.hasGlobalNoout && !stoppedHosts.contains(daemon.host()))
                .forEach(downBefore::add);
    }

    private void recordShutdown() {
        record();
        isShuttingDown = true;
    }

    private void setNoout(List<String> hosts) {
        record();
        stoppedHosts.addAll(hosts);
        state.noout.addAll(hosts);
    }

    private Exited restore(List<String> hosts) {
        List<String> restored = (hosts.isEmpty() ? SERVERS : hosts)
                .stream().filter(host -> !skipped.contains(host)).toList();
        restored.forEach(state.noout::remove);
        restored.forEach(stoppedHosts::remove);
        if (hosts.isEmpty()) {
            state.hasGlobalNoout = false;
            state.isCephFsDown = false;
            isShuttingDown = false;
            hasClientLeft = false;
        }
        if (stoppedHosts.isEmpty() && !isShuttingDown) {
            downBefore.clear();
        }
        changed("run", "restore");
        return prints("{\"unrecorded\": \"\"}");
    }

    private Exited change(String script, Runnable effect) {
        effect.run();
        changed("run", script);
        return ok();
    }

    // Answers

    private static Exited report(int status, List<Daemon> down, String remedy) {
        String objects = down.stream().map(daemon -> "object: " + daemon).collect(Collectors.joining("\n"));
        return down.isEmpty()
                ? ok()
                : says(status, "Ceph daemons are down: %s.".formatted(down), objects, remedyLine(remedy));
    }

    private static Exited notClean() {
        return says(CRITICAL, "Some PGs are not clean.", "object: degraded");
    }

    private static String remedyLine(String remedy) {
        return remedy.isEmpty() ? "" : "remedy: " + remedy;
    }

    private static Exited ok() {
        return prints("OK");
    }

    private static Exited says(int status, String... lines) {
        return new Exited(status, Output.of(String.join("\n", lines).strip() + "\n"), Output.EMPTY);
    }
}
