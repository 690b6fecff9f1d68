package io.quiesce.runs;

import java.util.List;

/**
 * Commands that were searched for.
 *
 * @param commands a portion of them, the newest first
 * @param count how many there are in all
 */
record FoundCommands(List<ListedCommand> commands, long count) {

    FoundCommands {
        commands = List.copyOf(commands);
    }
}
