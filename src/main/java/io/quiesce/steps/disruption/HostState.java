package io.quiesce.steps.disruption;

import io.quiesce.core.command.Command;
import io.quiesce.core.command.CommandResult;
import io.quiesce.core.command.CommandResult.Exited;
import io.quiesce.core.command.CommandRunner;
import io.quiesce.core.command.Reading;
import io.quiesce.core.command.Target;
import io.quiesce.core.facts.CheckResult;
import io.quiesce.core.facts.WarningKinds;
import io.quiesce.inventory.Application;
import io.quiesce.remote.hosts.Applications;
import io.quiesce.remote.hosts.CheckOutput;
import io.quiesce.steps.support.PresenceProbe;
import io.quiesce.steps.support.RunScope;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * The probed state of a host that stays in service while others are taken down.
 *
 * @param silence why it does not answer; empty if it does
 * @param running the applications that were seen running on it
 * @param health the result of the inventory's health check, if it was run
 */
record HostState(String node, Optional<String> silence, Set<String> running, Optional<CheckResult> health) {

    /** Asks one host. Changes nothing. */
    static HostState read(
            Target target, RunScope scope, List<Application> applications, boolean withHealth, CommandRunner runner) {
        String node = target.node();
        CommandResult probe = runner.run(target, PresenceProbe.command());
        if (!(probe instanceof Exited exited && exited.ok())) {
            return new HostState(node, Optional.of(Reading.endingText(probe)), Set.of(), Optional.empty());
        }
        Set<String> running = applications.stream()
                .filter(application -> new Applications(runner)
                        .isRunning(target, application)
                        .asOptional()
                        .orElse(false))
                .map(Application::name)
                .collect(Collectors.toSet());
        Optional<CheckResult> health = scope.cluster()
                .rebootOf(node)
                .health()
                .filter(line -> withHealth)
                .map(line -> runner.runProbe(
                        target,
                        Command.readOnly("check", line, MayStopChecks.TIMEOUT)
                                .describedAs("Check the host's health")
                                .fromUser()))
                .map(result -> new CheckOutput(RemainingHosts.HEALTH, scope.cluster()).read(node, node, result));
        return new HostState(node, Optional.empty(), running, health);
    }

    HostState tolerating(WarningKinds kinds) {
        return new HostState(node, silence, running, health.map(result -> kinds.tolerate("", result)));
    }
}
