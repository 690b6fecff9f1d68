package io.quiesce.stacks.vxvm.cluster;

import io.quiesce.core.command.Command;
import io.quiesce.core.command.CommandLabel;
import io.quiesce.core.command.CommandLine;
import io.quiesce.core.command.CommandRunner;
import io.quiesce.core.command.Reading;
import io.quiesce.core.command.Sends;
import io.quiesce.core.command.Target;
import io.quiesce.remote.hosts.ChangeReceipt;
import io.quiesce.stacks.vxvm.VeritasNames;
import io.quiesce.stacks.vxvm.VeritasPath;
import java.time.Duration;

/**
 * Makes a node leave or join CVM, and transfers the master role. Each command is started once and runs detached. The
 * caller checks the result with {@code MemberProbe}, on the node and on the other members.
 *
 * <p>The methods throw {@link IllegalArgumentException} for an invalid name, or an actor other than VCS or NONE.
 */
@Sends(value = "vxclustadm stopnode, startnode, setmaster", source = "Veritas InfoScale 7, vxclustadm(1M)")
@Sends(value = "hastart, hasys, hagrp", source = "Veritas InfoScale 7, Cluster Server Administrator's Guide")
public final class Clustering {

    public static final String STOP_NODE = CommandLine.build("vxclustadm", "stopnode");
    public static final String START_NODE = CommandLine.build("vxclustadm", "-m", "vcs", "-t", "gab", "startnode");

    public static final String START_VCS = "systemctl start vcs  # or hastart; only if VCS does not run";

    private static final Duration DEADLINE = Duration.ofSeconds(60);

    /** Long enough to start a leave or a join, not to wait for its end. */
    private static final Duration LAUNCH_DEADLINE = Duration.ofSeconds(20);

    /** The join script polls the VCS engine every two seconds, for five minutes. */
    private static final int TRIES = 150;

    private static final String LEAVE = "leave-cluster";
    public static final String JOIN = "join-cluster";

    /** Defines the shell function that starts VCS, through systemd if that has the unit. */
    private static final String START_FUNCTION = """
            start() {
              timeout -s KILL 10 systemctl status vcs >/dev/null 2>&1
              if [ $? = 3 ] && systemctl --no-block start vcs; then return; fi
              %s
            }
            """.formatted(CommandLine.leavingDaemon("hastart"));

    /**
     * A starting engine may bring CVM online by itself (AutoStartList), and would then refuse the request. The engine
     * waits for I/O fencing, which retries for minutes. If the engine does not come up, the script prints the last VCS
     * error since the start. It adds the last fencing error, which may date from the boot. A fresh engine must
     * probe the group's resources before it takes a request, so the script waits for that too.
     */
    @SuppressWarnings("InlineFormatString") // a script of this length would bury its method
    private static final String JOIN_UNDER_VCS = """

            log=/var/VRTSvcs/log/engine_A.log
            runs() { [ "$(%s 2>/dev/null | awk 'END { print $NF }')" = RUNNING ]; }
            %s\
            reason() {
              awk -v seen="$seen" 'NR > seen && / (ERROR|CRITICAL) / { last = $0 } END { if (last) print "; VCS: " last }' "$log"
              awk '/ ERROR / { last = $0 } END { if (last) print "; I/O fencing: " last }' /var/VRTSvcs/log/vxfen/vxfen.log
            }
            if ! runs; then
              seen=$(awk 'END { print NR }' "$log" 2>/dev/null)
              start
              tries=0
              until runs; do
                tries=$((tries + 1))
                if [ "$tries" -gt %d ]; then
                  echo "VCS was started and does not run yet$(reason 2>/dev/null | tr -d '\\n')" >&2
                  exit 1
                fi
                sleep 2
              done
            fi
            unprobed() {
              timeout -s KILL 10 hastatus -sum 2>/dev/null | %s '$1 == "B" && $2 == g && $3 == s && $4 == "N"'
            }
            tries=0
            while [ -n "$(unprobed)" ] && [ "$tries" -lt %d ]; do
              tries=$((tries + 1))
              sleep 2
            done
            case $(%s 2>/dev/null) in *ONLINE*|*STARTING*) echo 'VCS has begun by itself'; exit 0;; esac
            %s
            """;

    private final CommandRunner runner;

    public Clustering(CommandRunner runner) {
        this.runner = runner;
    }

    /** Runs {@code vxclustadm setmaster HOST}. The target must be the current master. */
    public Reading<ChangeReceipt> handMasterTo(Target on, String host) {
        String line = CommandLine.build("vxclustadm", "setmaster", VeritasNames.host(host));
        return sendChange(on, CommandLabel.build("set-master", host), line, "Hand the master role to " + host);
    }

    /**
     * Asks the node to leave. Under VCS, runs {@code hagrp -offline GROUP -sys SYSTEM}, which returns at once. Without
     * a monitor, runs {@code vxclustadm stopnode}, which blocks until the last shared volume is closed, possibly for
     * hours. The request counts as accepted once that command runs. A repeated call starts nothing, but reports whether
     * the node has since refused or the command was killed. Killing the command does not cancel the leave.
     *
     * @param group the CVM service group; empty without VCS
     */
    public Reading<ChangeReceipt> leave(Target on, Actor actor, String group, String system) {
        Command leave = switch (actor) {
            case VCS -> Command.change(LEAVE, VeritasPath.prependTo(leaveUnderVcs(group, system)), LAUNCH_DEADLINE);
            case NONE -> Command.longChange(LEAVE, VeritasPath.prependTo(STOP_NODE), LAUNCH_DEADLINE);
            case SERVICEGUARD, UNCLEAR -> throw wrongActor("leave", on, actor);
        };
        return ChangeReceipt.sendUnlessKilled(runner, on, leave.describedAs("Leave the cluster"));
    }

    /**
     * Asks the node to join. Under VCS, runs {@code hagrp -online GROUP -sys SYSTEM}, unless VCS is already joining. A
     * stopped VCS engine is started first, with {@code systemctl start vcs} under systemd (InfoScale 7.3 and later),
     * otherwise with {@code hastart}. This may take minutes, so the call does not wait; a repeated call reports a later
     * failure. Without a monitor, runs {@code vxclustadm -m vcs -t gab startnode}.
     *
     * @param actor the result of {@link Actor#forJoin}
     */
    public Reading<ChangeReceipt> join(Target on, Actor actor, String group, String system) {
        return switch (actor) {
            case VCS -> {
                String script = joinUnderVcs(VeritasNames.group(group), VeritasNames.system(system));
                yield ChangeReceipt.send(
                        runner,
                        on,
                        Command.longChange(JOIN, VeritasPath.prependTo(script), LAUNCH_DEADLINE)
                                .wrapping(CommandLine.build("hagrp", "-online", group, "-sys", system))
                                .describedAs("Join the cluster"));
            }
            case NONE -> sendChange(on, JOIN, START_NODE, "Join the cluster");
            case SERVICEGUARD, UNCLEAR -> throw wrongActor("join", on, actor);
        };
    }

    /** Starts VCS, without waiting for it. */
    public Reading<ChangeReceipt> startVcs(Target on) {
        Command start = Command.change("start-vcs", VeritasPath.prependTo(START_FUNCTION + "start"), DEADLINE);
        return ChangeReceipt.send(runner, on, start.wrapping("hastart").describedAs("Start VCS"));
    }

    /** Removes the request's job directory, so that a further {@link #join} would send a new request. */
    public void forgetJoin(Target on) {
        runner.forget(on, JOIN);
    }

    private static String leaveUnderVcs(String group, String system) {
        return CommandLine.build("hagrp", "-offline", VeritasNames.group(group), "-sys", VeritasNames.system(system));
    }

    private static String joinUnderVcs(String group, String system) {
        String state = CommandLine.build("timeout", "-s", "KILL", "10", "hasys", "-state", system);
        String groupState = CommandLine.build("timeout", "-s", "KILL", "10", "hagrp", "-state", group, "-sys", system);
        String online = CommandLine.build("hagrp", "-online", group, "-sys", system);
        String awk = CommandLine.build("awk", "-v", "g=" + group, "-v", "s=" + system);
        return JOIN_UNDER_VCS.formatted(state, START_FUNCTION, TRIES, awk, TRIES, groupState, online);
    }

    private Reading<ChangeReceipt> sendChange(Target on, String id, String script, String purpose) {
        return ChangeReceipt.send(
                runner,
                on,
                Command.change(id, VeritasPath.prependTo(script), DEADLINE).describedAs(purpose));
    }

    private static IllegalArgumentException wrongActor(String verb, Target on, Actor actor) {
        return new IllegalArgumentException(
                "%s shall %s its cluster by %s, expected VCS or NONE".formatted(on, verb, actor));
    }
}
