package io.quiesce.stacks.openvstorage.vms;

import io.quiesce.core.command.UnreadableOutputException;
import java.util.Arrays;
import java.util.Locale;

/** libvirt's words for a domain's state. */
public enum DomainState {
    RUNNING,
    PAUSED,
    IN_SHUTDOWN,
    SHUT_OFF,
    CRASHED,
    PMSUSPENDED,
    IDLE,
    NO_STATE;

    /** The word {@code virsh} prints. */
    public String word() {
        return name().toLowerCase(Locale.ROOT).replace('_', ' ');
    }

    /** Whether the guest is running. In libvirt, {@code idle} is a running domain that waits for something. */
    public boolean runs() {
        return this == RUNNING || this == IDLE;
    }

    static DomainState of(String word) {
        return Arrays.stream(values())
                .filter(state -> state.word().equals(word))
                .findFirst()
                .orElseThrow(() -> new UnreadableOutputException("the state of a domain", word, "a state of libvirt"));
    }
}
