package io.quiesce.web.evidence;

import java.util.List;

/**
 * Commands that were searched for.
 *
 * @param commands a portion of them, the newest first
 * @param count how many there are in all
 */
public record FoundCommands(List<ListedCommand> commands, long count) {

    public FoundCommands {
        commands = List.copyOf(commands);
    }
}
