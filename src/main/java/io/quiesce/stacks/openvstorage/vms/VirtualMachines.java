package io.quiesce.stacks.openvstorage.vms;

import io.quiesce.core.command.Command;
import io.quiesce.core.command.CommandLabel;
import io.quiesce.core.command.CommandLine;
import io.quiesce.core.command.CommandResult;
import io.quiesce.core.command.CommandResult.Exited;
import io.quiesce.core.command.CommandRunner;
import io.quiesce.core.command.ProbeTimeouts;
import io.quiesce.core.command.Reading;
import io.quiesce.core.command.Reading.NotRead;
import io.quiesce.core.command.Reading.Read;
import io.quiesce.core.command.Section;
import io.quiesce.core.command.Sections;
import io.quiesce.core.command.Sends;
import io.quiesce.core.command.Target;
import io.quiesce.core.command.UnreadableOutputException;
import io.quiesce.stacks.openvstorage.node.OutputLines;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Lists, shuts down, destroys and starts the virtual machines of a node.
 *
 * <p>Always connects to {@code qemu:///system}; otherwise an unprivileged user gets an empty list and no error. libvirt
 * first tries a name as the numeric id of a running domain. A machine whose name equals another machine's id is
 * therefore addressed by its UUID.
 */
@Sends(value = "virsh list, dominfo, shutdown, destroy, start", source = "libvirt 9.0, virsh(1)", seen = "9.0")
@Sends(value = "virsh dumpxml, pool-dumpxml", source = "libvirt 9.0, virsh(1)", seen = "9.0")
public final class VirtualMachines {

    private static final Duration LIST_DEADLINE = Duration.ofMinutes(3);
    private static final Duration CHANGE_DEADLINE = Duration.ofMinutes(2);
    private static final String WHAT = "the list of virtual machines";

    /** {@code look} sets {@code one} and {@code rc} to dominfo's output and exit code, {@code id} to name or UUID. */
    private static final String VIRSH = """
            v() { timeout -s KILL 30 virsh -c qemu:///system "$@"; }
            info() {
              id=$1; one=$(v dominfo "$1" 2>&1 </dev/null); rc=$?
              named=$(printf '%s\\n' "$one" | awk 'sub(/^Name: */, "")')
            }
            look() {
              info "$1"
              if [ "$rc" = 0 ] && [ "$named" != "$1" ]; then
                for uuid in $(v list --all --uuid </dev/null); do
                  info "$uuid"
                  [ "$named" != "$1" ] || return 0
                done
                info "$1"
              fi
            }
            """;

    /** Finds NFS clients (kernel or Ganesha) by open connections to port 2049. {@code tcp6} exists only with IPv6. */
    private static final String LIST = """
            section nfs awk '$4 == "01" && $2 ~ /:0801$/ {print $3}' /proc/net/tcp*
            guests=
            section list v list --all --name
            if [ "$rc" = 0 ]; then
              guests=$(printf '%s\\n' "$out" | while IFS= read -r domain; do
                [ -n "$domain" ] || continue
                look "$domain"
                printf '@domain %s\\n' "$rc"
                printf '%s\\n' "$domain" "$one" | bars
                printf '@disks 0\\n'
                { printf '%s\\n' "$domain"; disks "$id"; } | bars
              done)
            fi
            if [ -n "$guests" ]; then
            printf '%s\\n' "$guests"
            """ + DiskLocations.PROBES + "fi\n";

    /**
     * Reads the machine's state before a change. If the lookup fails, prints a keyword and a reason and exits with 0.
     */
    private static final String READ_STATE = """
            look "$domain"
            if [ "$rc" != 0 ]; then printf 'unknown %s\\n' "$one"; exit 0; fi
            state=$(printf '%s\\n' "$one" | awk 'sub(/^State: */, "")')
            if [ "$named" != "$domain" ]; then printf 'other %s\\n' "$named"; exit 0; fi
            """;

    private static final String UNLESS_OFF = "if [ \"$state\" = 'shut off' ]; then printf 'off\\n'; exit 0; fi\n";

    private static final String ASK = """
            if [ "$state" = 'in shutdown' ]; then printf 'asked\\n'; exit 0; fi
            if [ "$state" = paused ] || [ "$state" = pmsuspended ]; then printf 'asleep %s\\n' "$state"; exit 0; fi
            if said=$(v shutdown "$id" 2>&1); then printf 'asked\\n'; else printf 'refused %s\\n' "$said"; fi
            """;

    private static final String DESTROY = """
            if said=$(v destroy "$id" 2>&1); then printf 'destroyed\\n'; else printf 'refused %s\\n' "$said"; fi
            """;

    private final CommandRunner runner;

    public VirtualMachines(CommandRunner runner) {
        this.runner = runner;
    }

    /** The outcome of a request to shut down or destroy one machine. */
    public enum MachineStopOutcome {
        /** The guest was asked to shut down. Only a later probe shows whether it does. */
        ASKED,
        /** It was off already; nothing was done. */
        ALREADY_OFF,
        /** It is not there any more; nothing was done. */
        GONE,
        /** The machine is paused or suspended and cannot react to the request, so a person decides. */
        ASLEEP,
        /** libvirt said no; the answer is in {@link MachineStopReply#said()}. */
        REFUSED,
        /** Its power was cut. */
        DESTROYED
    }

    /** The outcome of a request, with libvirt's message. */
    public record MachineStopReply(MachineStopOutcome outcome, String said) {}

    /** Lists all machines of a node, on or off. If libvirt does not answer, the result is not read, never empty. */
    public Reading<MachineListing> list(Target target) {
        String script = Sections.PRELUDE
                + runner.probeTimeouts().scaleLimits(VIRSH + DiskDefinitions.FILTER + LIST)
                + Sections.END;
        return Reading.of(
                runner.runProbe(
                        target,
                        Command.readOnly("vm-list", script, LIST_DEADLINE).describedAs("List the virtual machines")),
                VirtualMachines::parseListing);
    }

    /** Asks a guest to shut down, unless it is off. Does not wait for the shutdown. */
    public Reading<MachineStopReply> askToStop(Target target, String name) {
        return stop(target, "shutdown", name, ASK, "Shut down the virtual machine " + name);
    }

    /** Cuts a guest's power, unless it is off. The caller must have checked that people confirmed this. */
    public Reading<MachineStopReply> destroy(Target target, String name) {
        return stop(target, "destroy", name, DESTROY, "Power off the virtual machine " + name);
    }

    /**
     * Starts a guest that is off, restoring any saved memory, and checks that it runs. The stored result of a failed
     * start is discarded, so that the step can try again.
     */
    public Reading<MachineStart> start(Target target, String name) {
        String id = CommandLabel.build("vm-start", name);
        CommandResult result = runner.run(
                target,
                Command.change(
                                id,
                                script(name, MachineStartScript.SCRIPT),
                                runner.probeTimeouts().scale(MachineStartScript.DEADLINE))
                        .wrapping(CommandLine.build("virsh", "start", name))
                        .describedAs("Start the virtual machine " + name));
        Reading<MachineStart> reading = Reading.of(result, MachineStartScript::read);
        boolean runs =
                reading.asOptional().filter(start -> start.obstacle().isEmpty()).isPresent();
        if (result instanceof Exited && !runs) {
            runner.forget(target, id);
        }
        return reading;
    }

    private Reading<MachineStopReply> stop(Target target, String verb, String name, String lines, String purpose) {
        String id = CommandLabel.build("vm-" + verb, name);
        CommandResult result = runner.run(
                target,
                Command.change(
                                id,
                                script(name, UNLESS_OFF + lines),
                                runner.probeTimeouts().scale(CHANGE_DEADLINE))
                        .wrapping(CommandLine.build("virsh", verb, name))
                        .describedAs(purpose));
        Reading<MachineStopReply> reading = Reading.readable(() -> Reading.of(result, VirtualMachines::parseStopReply));
        if (result instanceof Exited && reading instanceof NotRead) {
            // libvirt did not answer: the next attempt shall ask it again
            runner.forget(target, id);
        }
        return reading;
    }

    private String script(String name, String verb) {
        if (name.isBlank() || name.contains("\n")) {
            throw new IllegalArgumentException("a virtual machine is called '" + name + "', expected one line of text");
        }
        return runner.probeTimeouts().scaleLimits(VIRSH) + "domain=" + CommandLine.quote(name) + "\n" + READ_STATE
                + verb;
    }

    static Reading<MachineStopReply> parseStopReply(Exited exited) {
        KeywordReply reply = KeywordReply.of(exited);
        String rest = reply.details();
        return switch (reply.keyword()) {
            case "asked" -> new Read<>(new MachineStopReply(MachineStopOutcome.ASKED, rest));
            case "off" -> new Read<>(new MachineStopReply(MachineStopOutcome.ALREADY_OFF, rest));
            case "asleep" -> new Read<>(new MachineStopReply(MachineStopOutcome.ASLEEP, rest));
            case "destroyed" -> new Read<>(new MachineStopReply(MachineStopOutcome.DESTROYED, rest));
            case "refused" -> new Read<>(new MachineStopReply(MachineStopOutcome.REFUSED, rest));
            case "other" -> new Read<>(new MachineStopReply(MachineStopOutcome.REFUSED, nameClash(rest)));
            case "unknown" ->
                isGone(rest)
                        ? new Read<>(new MachineStopReply(MachineStopOutcome.GONE, rest))
                        : new NotRead<>("libvirt did not answer: " + rest, exited);
            default -> withoutKeyword("a request to a virtual machine", exited);
        };
    }

    /**
     * Handles output without a known keyword. If the script failed, as on a broken disk, returns {@code NotRead} so
     * that a person decides. If it succeeded, the output is unreadable.
     */
    static <T> Reading<T> withoutKeyword(String what, Exited exited) {
        if (exited.ok()) {
            throw new UnreadableOutputException(what, Reading.endingText(exited), "one known word");
        }
        return new NotRead<>("the command failed, " + Reading.endingText(exited), exited);
    }

    static boolean isGone(String said) {
        return said.contains("failed to get domain");
    }

    static String nameClash(String other) {
        return "libvirt takes this name for the domain '" + other + "'";
    }

    static Reading<MachineListing> parseListing(Exited exited) {
        Sections sections = Sections.read(WHAT, exited);
        Section list = sections.get(WHAT, "list");
        Reading<Set<String>> nfs = Reading.readable(() -> nfsClients(sections.get(WHAT, "nfs"), exited));
        if (list.notInstalled()) {
            return new Read<>(new MachineListing(false, List.of(), nfs));
        }
        if (!list.ok()) {
            String said = list.killed() ? ProbeTimeouts.NO_ANSWER : list.text();
            return new NotRead<>("libvirt did not answer: " + said, exited);
        }
        requireEveryDomain(list, sections);
        Map<String, List<String>> definitions = new HashMap<>();
        sections.every("disks")
                .forEach(disks -> definitions.put(
                        disks.firstLine(), disks.lines().stream().skip(1).toList()));
        DiskLocations locations = DiskLocations.parse(sections);
        List<VirtualMachine> machines = new ArrayList<>();
        for (Section domain : sections.every("domain")) {
            if (domain.ok()) {
                machines.add(parseMachine(domain, definitions.getOrDefault(domain.firstLine(), List.of()), locations));
            } else if (!isGone(domain.text())) {
                throw new UnreadableOutputException("virsh dominfo", domain.text(), "the facts of a domain");
            }
        }
        return new Read<>(new MachineListing(true, machines, nfs));
    }

    private static void requireEveryDomain(Section list, Sections sections) {
        Set<String> described =
                sections.every("domain").stream().map(Section::firstLine).collect(Collectors.toSet());
        for (String name : OutputLines.withoutNoise(list.lines())) {
            if (!described.contains(name)) {
                throw new UnreadableOutputException("virsh list", name, "a domain that virsh dominfo describes");
            }
        }
    }

    private static Reading<Set<String>> nfsClients(Section nfs, Exited exited) {
        return nfs.ok()
                ? new Read<>(OutputLines.withoutNoise(nfs.lines()).stream()
                        .map(KernelAddress::parse)
                        .collect(Collectors.toSet()))
                : new NotRead<>(nfs.text(), exited);
    }

    private static VirtualMachine parseMachine(Section domain, List<String> definition, DiskLocations locations) {
        String name = domain.lines().get(0);
        Map<String, String> facts = new HashMap<>();
        for (String line : domain.lines().subList(1, domain.lines().size())) {
            String[] keyAndValue = line.split(":", 2);
            if (keyAndValue.length == 2) {
                facts.putIfAbsent(keyAndValue[0], keyAndValue[1].strip());
            }
        }
        if (!name.strip().equals(facts.get("Name"))) {
            throw new UnreadableOutputException(
                    "virsh dominfo '" + name + "'", domain.text(), "the facts of the domain of that name");
        }
        return new VirtualMachine(
                name,
                Optional.ofNullable(facts.get("UUID")).filter(uuid -> !uuid.isEmpty()),
                DomainState.of(facts.getOrDefault("State", "").replaceFirst("\\s*\\(.*\\)$", "")),
                facts.getOrDefault("Autostart", "").startsWith("enable"),
                facts.getOrDefault("Managed save", "").startsWith("yes"),
                facts.getOrDefault("Persistent", "").startsWith("no"),
                DiskDefinitions.parse(definition, locations),
                DiskDefinitions.isOfOpenStack(definition));
    }

    public static List<VirtualMachine> notStopped(Collection<VirtualMachine> machines) {
        return machines.stream().filter(machine -> !machine.stopped()).toList();
    }
}
