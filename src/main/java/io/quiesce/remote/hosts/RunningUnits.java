package io.quiesce.remote.hosts;

import io.quiesce.core.command.Command;
import io.quiesce.core.command.CommandLine;
import io.quiesce.core.command.CommandResult.Exited;
import io.quiesce.core.command.CommandRunner;
import io.quiesce.core.command.Reading;
import io.quiesce.core.command.Sends;
import io.quiesce.core.command.Target;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Asks systemd which units run. Each start of a unit has an invocation id of its own. */
@Sends(
        value = "systemctl show --property=Id,ActiveState,InvocationID",
        source = "systemd 252, systemctl(1)",
        seen = "252")
public final class RunningUnits {

    private static final Duration DEADLINE = Duration.ofSeconds(30);
    private static final Pattern PROPERTY = Pattern.compile("(?m)^(\\w+)=(.*)");

    private RunningUnits() {}

    /** Returns the invocation id of each active unit that matches a pattern, by the unit's name. */
    public static Reading<Map<String, String>> read(Target target, List<String> patterns, CommandRunner runner) {
        String line = "systemctl show --property=Id,ActiveState,InvocationID -- "
                + patterns.stream().map(CommandLine::quote).collect(Collectors.joining(" "));
        return Reading.of(
                runner.run(target, Command.readOnly("units", line, DEADLINE).describedAs("List the running units")),
                RunningUnits::parse);
    }

    private static Reading<Map<String, String>> parse(Exited exited) {
        if (!exited.ok() || exited.out().truncated()) {
            return new Reading.NotRead<>(Reading.endingText(exited), exited);
        }
        Map<String, String> running = new TreeMap<>();
        for (String block : exited.out().text().split("\n\n", -1)) {
            Map<String, String> unit = new HashMap<>();
            PROPERTY.matcher(block).results().forEach(found -> unit.put(found.group(1), found.group(2)));
            if (Set.of("active", "reloading").contains(unit.getOrDefault("ActiveState", ""))) {
                running.put(unit.getOrDefault("Id", ""), unit.getOrDefault("InvocationID", ""));
            }
        }
        return new Reading.Read<>(running);
    }
}
