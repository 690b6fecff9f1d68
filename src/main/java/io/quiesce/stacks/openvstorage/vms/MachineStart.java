package io.quiesce.stacks.openvstorage.vms;

import java.util.Optional;

/** The outcome of a request to start one virtual machine. */
public sealed interface MachineStart {

    /** It was started, or restored from its saved memory, and ran a moment later. */
    record MachineStarted() implements MachineStart {}

    /** It ran already; nothing was done. */
    record AlreadyRunning() implements MachineStart {}

    /**
     * The machine is neither off nor running, so it cannot be started; nothing was done.
     *
     * @param state paused, suspended, shutting down, crashed or libvirt's "no state"
     */
    record NotOff(DomainState state) implements MachineStart {}

    /** There is no machine of that name; nothing was done. */
    record MachineGone() implements MachineStart {}

    /** libvirt refused to start the machine; {@code said} is its error message, on one line. */
    record LibvirtRefused(String said) implements MachineStart {}

    /** libvirt said that it was started, and a moment later it did not run. */
    record StoppedAgain(DomainState state) implements MachineStart {}

    /** Tells the operator why the machine does not run; empty if it runs. */
    default Optional<String> obstacle() {
        if (this instanceof NotOff notOff) {
            return Optional.of("is %s, so it cannot be started".formatted(notOff.state.word()));
        }
        if (this instanceof MachineGone) {
            return Optional.of("no longer exists");
        }
        if (this instanceof LibvirtRefused refused) {
            return Optional.of("was not started: " + refused.said);
        }
        if (this instanceof StoppedAgain stoppedAgain) {
            return Optional.of("was started and is %s again".formatted(stoppedAgain.state.word()));
        }
        return Optional.empty();
    }
}
