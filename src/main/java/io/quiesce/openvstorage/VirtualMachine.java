package io.quiesce.openvstorage;

import io.quiesce.command.Unreadable;
import java.util.Arrays;

/**
 * A virtual machine on one node, as libvirt sees it.
 *
 * @param name its name in libvirt, any text without a line end
 * @param uuid tells machines of the same name apart, and survives a migration; empty if libvirt printed none
 * @param autostart whether libvirt starts it when the node boots
 * @param managedSave whether its memory was saved to disk; the machine is then off, but its guest did not shut down
 */
public record VirtualMachine(String name, String uuid, State state, boolean autostart, boolean managedSave) {

    /** libvirt's words for a domain's state. */
    public enum State {
        RUNNING("running"),
        PAUSED("paused"),
        IN_SHUTDOWN("in shutdown"),
        SHUT_OFF("shut off"),
        CRASHED("crashed"),
        PMSUSPENDED("pmsuspended"),
        IDLE("idle"),
        NO_STATE("no state");

        private final String word;

        State(String word) {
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

        static State of(String word) {
            return Arrays.stream(values())
                    .filter(state -> state.word.equals(word))
                    .findFirst()
                    .orElseThrow(() -> new Unreadable("the state of a domain", word, "a state of libvirt"));
        }
    }

    /**
     * Whether the machine is shut off. Paused, in shutdown, suspended and unknown states do not count as stopped. Nor
     * does a crashed domain, which libvirt still lists with a process.
     */
    public boolean stopped() {
        return state == State.SHUT_OFF;
    }
}
