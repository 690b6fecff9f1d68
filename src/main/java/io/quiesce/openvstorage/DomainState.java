package io.quiesce.openvstorage;

import io.quiesce.command.Unreadable;
import java.util.Arrays;

/** libvirt's words for a domain's state. */
public enum DomainState {
    RUNNING("running"),
    PAUSED("paused"),
    IN_SHUTDOWN("in shutdown"),
    SHUT_OFF("shut off"),
    CRASHED("crashed"),
    PMSUSPENDED("pmsuspended"),
    IDLE("idle"),
    NO_STATE("no state");

    private final String word;

    DomainState(String word) {
        this.word = word;
    }

    /** The word {@code virsh} prints. */
    public String word() {
        return word;
    }

    /** Whether the guest is running. In libvirt, {@code idle} is a running domain that waits for something. */
    public boolean runs() {
        return this == RUNNING || this == IDLE;
    }

    static DomainState of(String word) {
        return Arrays.stream(values())
                .filter(state -> state.word.equals(word))
                .findFirst()
                .orElseThrow(() -> new Unreadable("the state of a domain", word, "a state of libvirt"));
    }
}
