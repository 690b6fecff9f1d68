package io.quiesce.stacks.openvstorage.vms;

import io.quiesce.core.command.CommandResult.Exited;
import io.quiesce.stacks.openvstorage.node.OutputLines;

/** The output of a script that starts or stops a virtual machine: one keyword, then any details. */
record KeywordReply(String keyword, String details) {

    static KeywordReply of(Exited exited) {
        String[] parts = String.join("\n", OutputLines.withoutNoise(exited.out().lines()))
                .split("\\s", 2);
        return new KeywordReply(parts[0], parts.length < 2 ? "" : parts[1].strip());
    }
}
