package io.quiesce.remote.ssh;

/** The state of the command when {@link Exec#await} returns. */
sealed interface ExecEnding {
    record Running() implements ExecEnding {}

    record ExitReceived(int code) implements ExecEnding {}

    record ChannelBroken(String why) implements ExecEnding {}
}
