package io.quiesce.stacks.vxvm.vcs;

import io.quiesce.core.command.Command;
import io.quiesce.core.command.CommandLabel;
import io.quiesce.core.command.CommandLine;
import io.quiesce.core.command.Sends;
import io.quiesce.stacks.vxvm.VeritasNames;
import io.quiesce.stacks.vxvm.VeritasPath;
import java.time.Duration;
import java.util.Locale;

/**
 * A call of {@code hagrp} that starts, stops or switches a service group. It returns as soon as VCS accepts the request,
 * so the caller reads the effect back.
 */
@Sends(value = "hagrp -offline, -online, -switch", source = "Veritas InfoScale 7, hagrp(1M)")
public record GroupCommand(Verb verb, String group, String system) {

    private static final Duration DEADLINE = Duration.ofSeconds(60);

    /** The option of {@code hagrp}. */
    public enum Verb {
        OFFLINE,
        ONLINE,
        SWITCH
    }

    public static GroupCommand offline(String group, String system) {
        return new GroupCommand(Verb.OFFLINE, group, system);
    }

    public static GroupCommand online(String group, String system) {
        return new GroupCommand(Verb.ONLINE, group, system);
    }

    public static GroupCommand switchTo(String group, String system) {
        return new GroupCommand(Verb.SWITCH, group, system);
    }

    /** @throws IllegalArgumentException for an invalid group or system name */
    public String line() {
        String where = verb == Verb.SWITCH ? "-to" : "-sys";
        return CommandLine.build(
                "hagrp", "-" + option(), VeritasNames.group(group), where, VeritasNames.system(system));
    }

    public Command toCommand() {
        String purpose =
                switch (verb) {
                    case OFFLINE -> "Take the service group %s offline on %s";
                    case ONLINE -> "Bring the service group %s online on %s";
                    case SWITCH -> "Switch the service group %s to %s";
                };
        return Command.change(
                        CommandLabel.build("group-" + option(), group + " " + system),
                        VeritasPath.prependTo(line()),
                        DEADLINE)
                .describedAs(purpose.formatted(group, system));
    }

    private String option() {
        return verb.name().toLowerCase(Locale.ROOT);
    }
}
