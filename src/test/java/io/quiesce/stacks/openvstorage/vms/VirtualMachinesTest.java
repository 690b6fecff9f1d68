package io.quiesce.stacks.openvstorage.vms;

import static io.quiesce.stacks.openvstorage.RecordedOutputs.text;
import static io.quiesce.stacks.openvstorage.ScriptedRunner.answering;
import static io.quiesce.stacks.openvstorage.ScriptedRunner.exited;
import static io.quiesce.stacks.openvstorage.node.Fixtures.answerOf;
import static io.quiesce.stacks.openvstorage.node.Fixtures.whyNotRead;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quiesce.core.command.Command;
import io.quiesce.core.command.CommandResult;
import io.quiesce.core.command.CommandRunner;
import io.quiesce.core.command.Output;
import io.quiesce.core.command.Reading;
import io.quiesce.core.command.SimulatedHost;
import io.quiesce.core.command.Target;
import io.quiesce.core.command.UnreadableOutputException;
import io.quiesce.stacks.openvstorage.ScriptedRunner;
import io.quiesce.stacks.openvstorage.vms.GuestDisk.Access;
import io.quiesce.stacks.openvstorage.vms.VirtualMachines.MachineStopOutcome;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class VirtualMachinesTest {

    private static final Target N1 = new Target("ovs", "n1");

    /** Domains are files "state autostart" below /vms; changes are written to /effects. */
    private static final String VIRSH = """
            [ "$1 $2" = '-c qemu:///system' ] || exit 9
            shift 2
            verb=$1
            case $verb in
              list) case $* in *--uuid*) uuid=uuid- ;; *) uuid= ;; esac
                for f in "$root"/vms/*; do echo "$uuid${f##*/}"; done; echo ; exit 0 ;;
            esac
            case $2 in 7) set -- "$1" web01 ;; uuid-*) set -- "$1" "${2#uuid-}" ;; esac
            if ! [ -f "$root/vms/$2" ]; then echo "error: failed to get domain '$2'" >&2; exit 1; fi
            IFS='|' read -r state auto saved < "$root/vms/$2"
            case $verb in
              dominfo) printf 'Id:             -\\nName:           %s\\nOS Type:        hvm\\n' "$2"
                printf 'State:          %s\\nAutostart:      %s\\nManaged save:   %s\\n\\n' "$state" "$auto" "$saved" ;;
              dumpxml) cat /xml ;;
              shutdown) echo "shutdown $2" >> "$root/effects"
                if [ "$state" != running ]; then cat /refused >&2; exit 1; fi
                echo "Domain '$2' is being shutdown" ;;
              destroy) echo "destroy $2" >> "$root/effects"; echo "Domain '$2' destroyed" ;;
              start) echo "start $2" >> "$root/effects"
                IFS='|' read -r code after < "$root/start"
                printf '%s|%s|no\\n' "$after" "$auto" > "$root/vms/$2"
                cat /said >&2; exit "$code" ;;
            esac""";

    @TempDir
    Path directory;

    private SimulatedHost host;
    private VirtualMachines machines;

    @BeforeEach
    void aNode() {
        host = new SimulatedHost(directory).program("virsh", VIRSH).file("/effects", "");
        host.file("/refused", text("virsh-shutdown-paused.stderr")).file("/vms/web01", "running|enable|no\n");
        machines = new VirtualMachines(host);
    }

    private MachineListing list() {
        return answerOf(machines.list(N1));
    }

    private void startLeadsTo(int code, DomainState state, String said) {
        host.file("/vms/web01", "shut off|enable|no\n")
                .file("/start", code + "|" + state.word() + "\n")
                .file("/said", said);
    }

    private MachineStart start(String name) {
        return answerOf(machines.start(N1, name));
    }

    private VirtualMachines.MachineStopReply ask(String name) {
        return answerOf(machines.askToStop(N1, name));
    }

    @Test
    void listsMachinesWhateverTheyAreCalled() {
        host.file("/vms/it's $(id) \"odd\"", "shut off|disable|yes\n").file("/vms/-x *", "paused|disable|no\n");

        assertThat(list().machines())
                .containsExactlyInAnyOrder(
                        new VirtualMachine(
                                "web01",
                                Optional.empty(),
                                DomainState.RUNNING,
                                true,
                                false,
                                false,
                                Optional.empty(),
                                false),
                        new VirtualMachine(
                                "it's $(id) \"odd\"",
                                Optional.empty(),
                                DomainState.SHUT_OFF,
                                false,
                                true,
                                false,
                                Optional.empty(),
                                false),
                        new VirtualMachine(
                                "-x *",
                                Optional.empty(),
                                DomainState.PAUSED,
                                false,
                                false,
                                false,
                                Optional.empty(),
                                false));
    }

    @Test
    void readsHowAGuestUsesEachDisk() {
        host.file("/xml", """
                <domain type='kvm' id='1'>
                  <devices>
                    <disk type='file' device='disk'>
                      <source file='/mnt/vp1/Tom&apos;s &amp;lt;.qcow2' index='2'/>
                      <backingStore type='file' index='3'>
                        <source file='/mnt/vp1/template.raw'/>
                      </backingStore>
                    </disk>
                    <disk type='network' device='disk'>
                      <source protocol='openvstorage' name='data'>
                        <host name='10.0.0.1' port='26203'/>
                      </source>
                      <shareable/>
                    </disk>
                    <disk type='volume' device='disk'>
                      <source pool='images' volume='tools.raw'/>
                      <readonly/>
                    </disk>
                    <disk type='block' device='cdrom'>
                      <source dev='/dev/sr0'/>
                    </disk>
                    <disk type='file' device='cdrom'>
                      <readonly/>
                    </disk>
                    <interface type='direct'>
                      <source dev='eth0' mode='bridge'/>
                    </interface>
                  </devices>
                </domain>
                """);

        assertThat(list().machines().get(0).disks().orElseThrow())
                .containsExactly(
                        new GuestDisk("/mnt/vp1/Tom's &lt;.qcow2", Access.EXCLUSIVE, ""),
                        new GuestDisk("/mnt/vp1/template.raw", Access.BACKING, ""),
                        new GuestDisk("data", Access.SHAREABLE, ""),
                        new GuestDisk("images/tools.raw", Access.READ_ONLY, "pool"),
                        new GuestDisk("/dev/sr0", Access.READ_ONLY, ""));
    }

    @Test
    void aDefinitionThatBreaksOffIsNotOneWithoutDisks() {
        host.file("/xml", "<domain type='kvm'>\n  <devices>\n");

        assertThat(list().machines().get(0).disks()).isEmpty();
    }

    @Test
    void anEmptyListIsAFact() {
        host.without("/vms/web01").program("virsh", "echo");

        assertThat(list()).isEqualTo(new MachineListing(true, List.of(), new Reading.Read<>(Set.of())));
    }

    /** Redirects /proc to the simulated host, or the probe would read the test machine's connections. */
    private Reading<Set<String>> nfsClients() {
        CommandRunner there = new CommandRunner() {
            @Override
            public CommandResult run(Target target, Command command) {
                String line = command.line().replace("/proc/", host.root + "/proc/");
                return host.run(target, Command.readOnly(command.id(), line, command.deadline()));
            }

            @Override
            public void forget(Target target, String id) {}

            @Override
            public CommandResult stop(Target target, String idPrefix) {
                return host.stop(target, idPrefix);
            }
        };
        return new VirtualMachines(there).list(N1).orElseThrow().nfsClients();
    }

    @Test
    void namesWhoUsesItsStorageOverNfsAlsoOnAHostWithoutIpv6() {
        String open = "  sl  local_address rem_address   st\n   0: 0100007F:0801 0900000A:0385 01\n";
        host.file("/proc/net/tcp", open);
        assertThat(nfsClients()).isEqualTo(new Reading.Read<>(Set.of("10.0.0.9")));

        host.file("/proc/net/tcp6", open.replace("0900000A", "0000000000000000FFFF00000800000A"));
        assertThat(nfsClients()).isEqualTo(new Reading.Read<>(Set.of("10.0.0.9", "10.0.0.8")));
    }

    @Test
    void aListOfConnectionsThatCannotBeReadIsNotAnEmptyOne() {
        assertThat(whyNotRead(nfsClients())).contains("/proc/net/tcp");
    }

    @Test
    void aNodeWithoutVirshSaysSo() {
        host.without("/bin/virsh");

        assertThat(list()).isEqualTo(new MachineListing(false, List.of(), new Reading.Read<>(Set.of())));
    }

    @Test
    void aDeadDaemonIsNotAnEmptyList() {
        host.file("/said", text("virsh-list-daemon-down.stderr")).program("virsh", "cat /said >&2; exit 1");

        assertThat(whyNotRead(machines.list(N1))).contains("failed to connect to the hypervisor");
    }

    @Test
    void aRequestThatLibvirtDidNotAnswerIsMadeAnewWhenItIsAskedAgain() {
        ScriptedRunner silent = answering(exited(0, "unknown error: failed to connect\n", ""));
        ScriptedRunner heard = answering(exited(0, "asked\n", ""));

        assertThat(new VirtualMachines(silent).askToStop(N1, "web01")).isInstanceOf(Reading.NotRead.class);
        new VirtualMachines(heard).askToStop(N1, "web01");

        assertThat(silent.forgotten).containsExactly(silent.sent.get(0).id());
        assertThat(heard.forgotten).isEmpty();
    }

    @Test
    void missingRightsAreNotAnEmptyList() {
        host.file("/said", text("virsh-list-nonroot-system.stderr")).program("virsh", "cat /said >&2; exit 1");

        assertThat(machines.list(N1).asOptional()).isEmpty();
    }

    @Test
    void refusesAStateItDoesNotKnow() {
        host.file("/vms/web01", "dreaming|enable|no\n");

        assertThatThrownBy(this::list)
                .isInstanceOf(UnreadableOutputException.class)
                .hasMessageContaining("dreaming");
    }

    @Test
    void readsWhatTheRealProgramSaysOfADomain() {
        String bars =
                text("virsh-dominfo.stdout").lines().map(l -> "|" + l + "\n").reduce("", String::concat);

        Reading<MachineListing> reading = VirtualMachines.parseListing(
                exited(0, "@nfs 0\n@list 0\n|web01\n@domain 0\n|web01\n" + bars + "@end 0\n", ""));

        assertThat(reading.orElseThrow().machines())
                .containsExactly(new VirtualMachine(
                        "web01",
                        Optional.of("e41e3fe3-08ea-4360-aeb0-511315a5bb8e"),
                        DomainState.RUNNING,
                        false,
                        false,
                        false,
                        Optional.empty(),
                        false));
    }

    @Test
    void leavesOutADomainThatVanishedMeanwhile() {
        String gone = "|gone\n|" + text("virsh-domstate-nosuch.stderr");

        assertThat(VirtualMachines.parseListing(
                                exited(0, "@nfs 0\n@list 0\n|gone\n@domain 1\n" + gone + "@end 0\n", ""))
                        .asOptional())
                .contains(new MachineListing(true, List.of(), new Reading.Read<>(Set.of())));
    }

    @Test
    void asksARunningMachine() {
        assertThat(ask("web01").outcome()).isEqualTo(MachineStopOutcome.ASKED);
        assertThat(host.read("/effects")).isEqualTo("shutdown web01\n");
    }

    @Test
    void doesNothingToAMachineThatIsOff() {
        host.file("/vms/web01", "shut off|enable|no\n");

        assertThat(ask("web01").outcome()).isEqualTo(MachineStopOutcome.ALREADY_OFF);
        assertThat(machines.destroy(N1, "web01").orElseThrow().outcome()).isEqualTo(MachineStopOutcome.ALREADY_OFF);
        assertThat(host.read("/effects")).isEmpty();
    }

    @Test
    void sendsNoRequestToAMachineThatIsShuttingDown() {
        host.file("/vms/web01", "in shutdown|enable|no\n");

        assertThat(ask("web01").outcome()).isEqualTo(MachineStopOutcome.ASKED);
        assertThat(host.read("/effects")).isEmpty();
    }

    @Test
    void saysThatAPausedMachineCannotHear() {
        host.file("/vms/web01", "paused|enable|no\n");

        assertThat(ask("web01")).isEqualTo(new VirtualMachines.MachineStopReply(MachineStopOutcome.ASLEEP, "paused"));
        assertThat(host.read("/effects")).isEmpty();
    }

    @Test
    void reportsARefusalInTheWordsOfLibvirt() {
        host.file("/vms/web01", "crashed|enable|no\n");

        assertThat(ask("web01").outcome()).isEqualTo(MachineStopOutcome.REFUSED);
        assertThat(ask("web01").said()).contains("domain is not running");
    }

    @Test
    void saysThatAMachineIsGone() {
        assertThat(ask("nosuch").outcome()).isEqualTo(MachineStopOutcome.GONE);
    }

    /** virsh takes a number for the id of a domain, and 7 is the id of web01 here. */
    @Test
    void touchesNoOtherMachineWhenANameIsAnotherOnesNumber() {
        assertThat(ask("7").outcome()).isEqualTo(MachineStopOutcome.REFUSED);
        assertThat(ask("7").said()).contains("web01");
        assertThat(host.read("/effects")).isEmpty();
    }

    @Test
    void aMachineThatIsCalledLikeAnotherOnesNumberIsAskedByItsUuid() {
        host.file("/vms/7", "running|enable|no\n");

        assertThat(list().machines()).extracting(VirtualMachine::name).containsExactlyInAnyOrder("7", "web01");
        assertThat(ask("7").outcome()).isEqualTo(MachineStopOutcome.ASKED);
        assertThat(host.read("/effects")).isEqualTo("shutdown 7\n");
    }

    @Test
    void cutsAMachineOff() {
        host.file("/vms/web01", "paused|enable|no\n");

        assertThat(machines.destroy(N1, "web01").orElseThrow().outcome()).isEqualTo(MachineStopOutcome.DESTROYED);
        assertThat(host.read("/effects")).isEqualTo("destroy web01\n");
    }

    @Test
    void aNameCannotBecomeACommand() {
        String name = "x'; echo pwned > effects; '";
        host.file("/vms/" + name.replace("/", ""), "running|enable|no\n");

        assertThat(ask(name).outcome()).isEqualTo(MachineStopOutcome.ASKED);
        assertThat(host.read("/effects")).isEqualTo("shutdown " + name + "\n");
    }

    @Test
    void startsAMachineThatIsOffAndSeesItRun() {
        startLeadsTo(0, DomainState.RUNNING, text("virsh-start.stdout"));

        assertThat(start("web01")).isEqualTo(new MachineStart.MachineStarted());
        assertThat(host.read("/effects")).isEqualTo("start web01\n");
    }

    @Test
    void startsAMachineWhoseMemoryWasSaved() {
        startLeadsTo(0, DomainState.RUNNING, "");
        host.file("/vms/web01", "shut off|enable|yes\n");

        assertThat(start("web01")).isEqualTo(new MachineStart.MachineStarted());
    }

    @Test
    void leavesAMachineThatRunsAlone() {
        assertThat(start("web01")).isEqualTo(new MachineStart.AlreadyRunning());
        assertThat(start("web01").obstacle()).isEmpty();
        assertThat(host.read("/effects")).isEmpty();
    }

    @Test
    void takesAMachineThatWaitsForItsDiskForRunning() {
        host.file("/vms/web01", "idle|enable|no\n");

        assertThat(start("web01")).isEqualTo(new MachineStart.AlreadyRunning());
    }

    @ParameterizedTest
    @EnumSource(
            mode = EnumSource.Mode.EXCLUDE,
            names = {"RUNNING", "IDLE", "SHUT_OFF"})
    void startsNoMachineThatIsNeitherOffNorRunning(DomainState state) {
        host.file("/vms/web01", state.word() + "|enable|no\n");

        assertThat(start("web01")).isEqualTo(new MachineStart.NotOff(state));
        assertThat(start("web01").obstacle()).contains("is " + state.word() + ", so it cannot be started");
        assertThat(host.read("/effects")).isEmpty();
    }

    @Test
    void aMachineThatLibvirtOrAnotherPersonStartedMeanwhileRuns() {
        startLeadsTo(1, DomainState.RUNNING, text("virsh-start-already.stderr"));

        assertThat(start("web01")).isEqualTo(new MachineStart.AlreadyRunning());
    }

    @Test
    void aMachineThatBecameActiveMeanwhileWithoutRunningIsNotStarted() {
        startLeadsTo(1, DomainState.PAUSED, text("virsh-start-already.stderr"));

        assertThat(start("web01")).isEqualTo(new MachineStart.NotOff(DomainState.PAUSED));
    }

    @Test
    void saysInTheWordsOfLibvirtThatTheStorageIsNotThere() {
        startLeadsTo(
                1,
                DomainState.SHUT_OFF,
                "error: Failed to start domain web01\n"
                        + "error: Failed to open file '/mnt/vm-vpool/ubuntu.raw': No such file or directory\n");

        assertThat(start("web01"))
                .isEqualTo(new MachineStart.LibvirtRefused("Failed to start domain web01;"
                        + " Failed to open file '/mnt/vm-vpool/ubuntu.raw': No such file or directory"));
        host.file("/vms/web01", "shut off|enable|no\n");
        assertThat(start("web01").obstacle().orElseThrow())
                .startsWith("was not started: ")
                .doesNotContain("\n");
    }

    @Test
    void seesThatAMachineDidNotSurviveItsStart() {
        startLeadsTo(0, DomainState.CRASHED, text("virsh-start.stdout"));

        assertThat(start("web01")).isEqualTo(new MachineStart.StoppedAgain(DomainState.CRASHED));
        host.file("/vms/web01", "shut off|enable|no\n");
        assertThat(start("web01").obstacle()).contains("was started and is crashed again");
    }

    @Test
    void doesNotKnowWhatCameOfAStartThatWasKilled() {
        startLeadsTo(137, DomainState.SHUT_OFF, "");

        assertThat(whyNotRead(machines.start(N1, "web01")))
                .isEqualTo("libvirt did not finish the start within 120 s; the guest is shut off");
    }

    @Test
    void believesTheStateOfAMachineWhoseStartWasKilled() {
        startLeadsTo(137, DomainState.RUNNING, "");

        assertThat(start("web01")).isEqualTo(new MachineStart.MachineStarted());
    }

    @Test
    void startsNothingThatIsNotThereOrIsMeantForAnother() {
        assertThat(start("nosuch")).isEqualTo(new MachineStart.MachineGone());
        assertThat(start("7"))
                .isInstanceOfSatisfying(
                        MachineStart.LibvirtRefused.class,
                        refused -> assertThat(refused.said()).contains("web01"));
        assertThat(host.read("/effects")).isEmpty();
    }

    @Test
    void aMachineWhoseNameTheOlderLibvirtDoesNotKnowIsGone() {
        String old =
                "unknown error: failed to get domain 'x'\nerror: Domain not found: no domain with matching name 'x'\n";

        assertThat(MachineStartScript.read(exited(0, old, "")).asOptional()).contains(new MachineStart.MachineGone());
    }

    @Test
    void aDeadDaemonIsNoReasonToSayThatAMachineIsGone() {
        host.program("virsh", "cat /said >&2; exit 1").file("/said", text("virsh-list-daemon-down.stderr"));

        assertThat(whyNotRead(machines.start(N1, "web01")))
                .startsWith("libvirt did not answer: failed to connect to the hypervisor; Failed to connect socket");
    }

    @Test
    void refusesAnAnswerToAStartThatItDoesNotKnow() {
        for (String odd : List.of("", "hello", "tried", "tried 0\n", "tried x\nrunning\n", "tried 0\ndreaming\n")) {
            assertThatThrownBy(() -> MachineStartScript.read(exited(0, odd, "")))
                    .as(odd)
                    .isInstanceOf(UnreadableOutputException.class);
        }
    }

    @Test
    void forgetsAnAttemptThatLedToNothingSoThatAnotherMayBeMade() {
        ScriptedRunner runner = answering(
                exited(0, "tried 1\nshut off\nerror: no\n", ""),
                new CommandResult.ConnectionLost("cut", Output.EMPTY, Output.EMPTY),
                exited(0, "tried 0\nrunning\n", ""));

        new VirtualMachines(runner).start(N1, "web01");
        assertThat(runner.forgotten).containsExactly(runner.sent.get(0).id());
        new VirtualMachines(runner).start(N1, "web01");
        new VirtualMachines(runner).start(N1, "web01");

        assertThat(runner.forgotten)
                .as("neither a start whose effect is not known nor one that worked")
                .hasSize(1);
    }

    @Test
    void namesItsActsWithinTheGrammarOfAnId() {
        ScriptedRunner runner = answering(exited(0, "off\n", ""), exited(0, "off\n", ""));

        new VirtualMachines(runner).askToStop(N1, "ein tolles VM/ä");
        new VirtualMachines(runner).askToStop(N1, "ein tolles VM/ö");

        assertThat(runner.sent).extracting(Command::kind).containsOnly(Command.Kind.ACT);
        assertThat(runner.sent.get(0).id()).matches("vm-shutdown-ein_tolles_VM__-[0-9a-f]{8}");
        assertThat(runner.sent.get(0).id()).isNotEqualTo(runner.sent.get(1).id());
    }

    @Test
    void onlyShutOffIsStopped() {
        List<VirtualMachine> all = Arrays.stream(DomainState.values())
                .map(s ->
                        new VirtualMachine(s.name(), Optional.empty(), s, false, false, false, Optional.empty(), false))
                .toList();

        assertThat(VirtualMachines.notStopped(all))
                .hasSize(DomainState.values().length - 1)
                .noneMatch(m -> m.state() == DomainState.SHUT_OFF);
    }
}
