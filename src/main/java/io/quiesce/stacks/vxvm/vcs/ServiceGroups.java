package io.quiesce.stacks.vxvm.vcs;

import io.quiesce.core.command.Command;
import io.quiesce.core.command.CommandLine;
import io.quiesce.core.command.CommandRunner;
import io.quiesce.core.command.Label;
import io.quiesce.core.command.Reading;
import io.quiesce.core.command.Sends;
import io.quiesce.core.command.Target;
import io.quiesce.remote.hosts.ActReceipt;
import io.quiesce.stacks.vxvm.VeritasNames;
import io.quiesce.stacks.vxvm.VeritasPath;
import java.time.Duration;

/**
 * Asks VCS to start, stop or move service groups. Each command is started once. {@code hagrp} returns as soon as VCS
 * accepts the request, so the caller checks the result with {@code MemberProbe}.
 *
 * <p>Each method throws {@link IllegalArgumentException} for an invalid group or system name.
 */
@Sends(value = "hagrp -offline, -online, -switch", source = "Veritas InfoScale 7, hagrp(1M)")
public final class ServiceGroups {

    private static final Duration DEADLINE = Duration.ofSeconds(60);

    private final CommandRunner runner;

    public ServiceGroups(CommandRunner runner) {
        this.runner = runner;
    }

    /** {@code hagrp -offline GROUP -sys SYSTEM}. */
    public Reading<ActReceipt> offline(Target via, String group, String system) {
        return ask(via, "offline", group, system, "Take the service group %s offline on %s".formatted(group, system));
    }

    /** {@code hagrp -switch GROUP -to SYSTEM}. */
    public Reading<ActReceipt> switchTo(Target via, String group, String system) {
        return ask(via, "switch", group, system, "Switch the service group %s to %s".formatted(group, system));
    }

    /** {@code hagrp -online GROUP -sys SYSTEM}. */
    public Reading<ActReceipt> online(Target via, String group, String system) {
        return ask(via, "online", group, system, "Bring the service group %s online on %s".formatted(group, system));
    }

    private Reading<ActReceipt> ask(Target via, String verb, String group, String system, String purpose) {
        String line = line(verb, group, system);
        String id = Label.of("group-" + verb, group + " " + system);
        return ActReceipt.by(
                runner, via, Command.act(id, VeritasPath.with(line), DEADLINE).describedAs(purpose));
    }

    /** @param verb {@code offline}, {@code online} or {@code switch} */
    public static String line(String verb, String group, String system) {
        String where = verb.equals("switch") ? "-to" : "-sys";
        return CommandLine.of("hagrp", "-" + verb, VeritasNames.group(group), where, VeritasNames.system(system));
    }
}
