package io.quiesce.stacks.openvstorage.vms;

import io.quiesce.core.command.CommandResult.Exited;
import io.quiesce.core.command.Reading;
import io.quiesce.core.command.Reading.NotRead;
import io.quiesce.core.command.Reading.Read;
import io.quiesce.core.command.UnreadableOutputException;
import java.time.Duration;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The script that starts one virtual machine after its state was read, and the parser for its output. Only the state
 * after the start decides whether the machine runs. libvirt's message is kept for the operator.
 */
final class MachineStartScript {

    /** Restoring saved memory may take long. If virsh is killed after this time, libvirt carries on with the start. */
    private static final Duration START_TIMEOUT = Duration.ofMinutes(2);

    /** Includes the time to read the machine's state before and after the start. */
    static final Duration DEADLINE = START_TIMEOUT.plusMinutes(2);

    private static final int KILLED = 137;
    private static final String WHAT = "the start of a virtual machine";

    /** After a start, prints the exit code of virsh, the machine's new state and the output of virsh. */
    static final String SCRIPT = """
            if [ "$state" != 'shut off' ]; then printf 'is %%s\\n' "$state"; exit 0; fi
            said=$(timeout -s KILL %d virsh -c qemu:///system start "$id" 2>&1); rc=$?
            one=$(v dominfo "$id" 2>&1) || { printf 'lost %%s\\n' "$one"; exit 0; }
            printf 'tried %%s\\n' "$rc"
            printf '%%s\\n' "$one" | awk 'sub(/^State: */, "")'
            printf '%%s\\n' "$said"
            """.formatted(START_TIMEOUT.toSeconds());

    private MachineStartScript() {}

    static Reading<MachineStart> read(Exited exited) {
        KeywordReply reply = KeywordReply.of(exited);
        String rest = reply.details();
        return switch (reply.keyword()) {
            case "is" -> new Read<>(withoutStart(DomainState.of(rest)));
            case "tried" -> afterStart(exited, rest.lines().toList());
            case "other" -> new Read<>(new MachineStart.LibvirtRefused(VirtualMachines.nameClash(rest)));
            case "unknown" ->
                VirtualMachines.isGone(rest)
                        ? new Read<>(new MachineStart.MachineGone())
                        : new NotRead<>("libvirt did not answer: " + onOneLine(rest.lines()), exited);
            case "lost" -> new NotRead<>("libvirt did not answer after the start: " + onOneLine(rest.lines()), exited);
            default -> VirtualMachines.withoutKeyword(WHAT, exited);
        };
    }

    private static MachineStart withoutStart(DomainState state) {
        return state.runs() ? new MachineStart.AlreadyRunning() : new MachineStart.NotOff(state);
    }

    /** Parses the exit code of the start, the machine's new state and the output of virsh, in this order. */
    private static Reading<MachineStart> afterStart(Exited exited, List<String> lines) {
        if (lines.size() < 2 || !lines.get(0).matches("\\d{1,3}")) {
            throw new UnreadableOutputException(WHAT, Reading.endingText(exited), "an exit code and a state");
        }
        int code = Integer.parseInt(lines.get(0));
        DomainState state = DomainState.of(lines.get(1));
        String message = onOneLine(lines.stream().skip(2));
        if (state.runs()) {
            boolean startedByUs = code == 0 || code == KILLED;
            return new Read<>(startedByUs ? new MachineStart.MachineStarted() : new MachineStart.AlreadyRunning());
        }
        if (code == KILLED) {
            String why = "libvirt did not finish the start within " + START_TIMEOUT.toSeconds() + " s";
            return new NotRead<>(why + "; the guest is " + state.word(), exited);
        }
        if (code == 0) {
            return new Read<>(new MachineStart.StoppedAgain(state));
        }
        boolean active = message.contains("is already active") && state != DomainState.SHUT_OFF;
        return new Read<>(active ? new MachineStart.NotOff(state) : new MachineStart.LibvirtRefused(message));
    }

    private static String onOneLine(Stream<String> lines) {
        return lines.map(line -> line.replaceFirst("^error: ", "").strip())
                .filter(line -> !line.isEmpty())
                .collect(Collectors.joining("; "));
    }
}
