package io.quiesce.remote.power;

/**
 * The outcome of a request to switch a node on or off. No outcome proves the power state, so read that afterwards.
 *
 * <p>Each {@code why} is one clause for an operator, without a full stop; it never holds a secret.
 */
public sealed interface SwitchResult {

    /** The BMC accepted the request, or a wake-on-LAN packet was sent, which gets no reply. */
    record SwitchAccepted() implements SwitchResult {}

    /** The BMC refused the request, or Quiesce has no means to make it. A retry would not help. */
    record SwitchRefused(String why) implements SwitchResult {}

    /** The request was not sent, for example because the BMC was unreachable or the run was told to stop. */
    record NotSent(String why) implements SwitchResult {}

    /** The request was sent, but its effect is unknown. */
    record Unclear(String why) implements SwitchResult {}
}
