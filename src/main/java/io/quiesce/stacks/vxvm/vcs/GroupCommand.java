package io.quiesce.stacks.vxvm.vcs;

import io.quiesce.core.command.Command;
import io.quiesce.core.command.CommandLabel;
import io.quiesce.core.command.CommandLine;
import io.quiesce.core.command.Sends;
import io.quiesce.stacks.vxvm.VeritasNames;
import io.quiesce.stacks.vxvm.VeritasPath;
import java.time.Duration;

/**
 * A call of {@code hagrp} that starts, stops or switches a service group, or of {@code hares} for one of its resources. It
 * returns as soon as VCS accepts the request, so the caller reads the effect back.
 *
 * @param name that of the group or the resource
 */
@Sends(value = "hagrp -offline, -online, -switch", source = "Veritas InfoScale 7, hagrp(1M)")
@Sends(value = "hares -offline, -online", source = "Veritas InfoScale 7, hares(1M)")
public record GroupCommand(Verb verb, String name, String system) {

    private static final Duration DEADLINE = Duration.ofSeconds(60);

    /** What is done, and to which kind of object. */
    public enum Verb {
        OFFLINE("offline", "Take the service group %s offline on %s"),
        ONLINE("online", "Bring the service group %s online on %s"),
        SWITCH("switch", "Switch the service group %s to %s"),
        STOP_RESOURCE("offline", "Take the resource %s offline on %s"),
        START_RESOURCE("online", "Bring the resource %s online on %s");

        private final String option;
        private final String purpose;

        Verb(String option, String purpose) {
            this.option = option;
            this.purpose = purpose;
        }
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

    static GroupCommand stopResource(String resource, String system) {
        return new GroupCommand(Verb.STOP_RESOURCE, resource, system);
    }

    static GroupCommand startResource(String resource, String system) {
        return new GroupCommand(Verb.START_RESOURCE, resource, system);
    }

    public boolean isForResource() {
        return verb == Verb.STOP_RESOURCE || verb == Verb.START_RESOURCE;
    }

    /** @throws IllegalArgumentException for an invalid name */
    public String line() {
        return CommandLine.build(
                isForResource() ? "hares" : "hagrp",
                "-" + verb.option,
                isForResource() ? VeritasNames.resource(name) : VeritasNames.group(name),
                verb == Verb.SWITCH ? "-to" : "-sys",
                VeritasNames.system(system));
    }

    public Command toCommand() {
        String label =
                CommandLabel.build((isForResource() ? "resource-" : "group-") + verb.option, name + " " + system);
        return Command.change(label, VeritasPath.prependTo(line()), DEADLINE)
                .describedAs(verb.purpose.formatted(name, system));
    }
}
