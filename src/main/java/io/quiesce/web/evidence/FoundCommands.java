package io.quiesce.web.evidence;

import java.util.List;

/**
 * The result of a search in a run's commands.
 *
 * @param commands one page of the matches, the newest first
 * @param count how many there are in all
 */
public record FoundCommands(List<ListedCommand> commands, long count) {

    public FoundCommands {
        commands = List.copyOf(commands);
    }
}
