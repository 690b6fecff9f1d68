package io.quiesce.app.start;

import io.quiesce.automation.metrics.CommandMetrics;
import io.quiesce.automation.metrics.MeasuredRunner;
import io.quiesce.automation.silences.Silences;
import io.quiesce.core.command.CommandRunner;
import io.quiesce.inventory.Inventory;
import io.quiesce.record.transcript.Origin;
import io.quiesce.record.transcript.SeenNodes;
import io.quiesce.record.transcript.TranscribingRunner;
import io.quiesce.record.transcript.Transcript;
import io.quiesce.remote.power.PowerDrivers;
import io.quiesce.remote.power.PoweredRunner;
import io.quiesce.remote.secrets.SecretFetcher;
import io.quiesce.remote.secrets.SecretRunner;
import io.quiesce.remote.ssh.SshCommandRunner;
import io.quiesce.remote.ssh.SshSettings;
import io.quiesce.run.execution.Presence;
import io.quiesce.run.execution.RunnerChain;
import io.quiesce.run.gate.CommandGate;
import io.quiesce.run.step.Outcome;
import io.quiesce.run.step.Run;
import io.quiesce.run.step.Step;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import org.springframework.beans.factory.annotation.Qualifier;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;

/**
 * The whole way of a command from a step to a node, in this order:
 *
 * <ol>
 *   <li>{@link CommandGate} decides whether it may be sent.
 *   <li>{@link Silences} silences the nodes of the run, before its first change.
 *   <li>{@link TranscribingRunner} checks that this engine still owns the step, and commits the command to the record.
 *   <li>{@link MeasuredRunner} times it.
 *   <li>{@link PoweredRunner} diverts a power request to the node's BMC.
 *   <li>{@link SecretRunner} adds the secrets that it names, and masks them in the result.
 *   <li>{@link SeenNodes} notes that the node has answered.
 *   <li>{@link SshCommandRunner} sends it.
 * </ol>
 */
@Configuration(proxyBeanMethods = false)
class Runners {

    @Bean
    RunnerChain runnerChain(
            CommandGate gate, Silences silences, Transcript transcript, CommandRunner wire, ProbeSettings probes) {
        return new RunnerChain() {
            @Override
            public Outcome runGated(Run recorded, Step step, Function<Run, Outcome> round) {
                CommandRunner runner = silences.wrapRunner(recorded).withProbeTimeouts(probes.timeouts());
                return gate.run(recorded.with(runner), step, round);
            }

            @Override
            public TranscribingRunner recorded(Origin origin, BooleanSupplier ownsStep) {
                return transcript.runner(wire, origin, ownsStep);
            }
        };
    }

    @Bean
    CommandRunner wire(
            @Qualifier("shells") SshCommandRunner shells,
            SeenNodes seen,
            Inventory inventory,
            PowerDrivers drivers,
            SecretFetcher secrets,
            CommandMetrics metrics) {
        CommandRunner withSecrets = new SecretRunner(seen.watching(shells), inventory, secrets);
        return new MeasuredRunner(new PoweredRunner(withSecrets, inventory, drivers), metrics);
    }

    /** The bare SSH runner. It is not injected by default, because other beans must send through {@link #wire}. */
    @Bean(destroyMethod = "close", defaultCandidate = false)
    SshCommandRunner shells(Inventory inventory, Transcript transcript, Presence presence) {
        return new SshCommandRunner(inventory, SshSettings.DEFAULTS, transcript::markRemoved, presence::maySendChanges);
    }
}
