package io.quiesce.stacks.openvstorage.vms;

import io.quiesce.core.command.CommandResult.Exited;

/** The output of a script that acts on a virtual machine: one keyword, then any details. */
record KeywordReply(String keyword, String details) {

    static KeywordReply of(Exited exited) {
        String[] parts = exited.out().text().strip().split(" ", 2);
        return new KeywordReply(parts[0], parts.length < 2 ? "" : parts[1].strip());
    }
}
