package io.quiesce.core.command;

import java.time.Duration;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * One command line for a node.
 *
 * <p>The line is a script for {@code /bin/sh}. Build it with {@link CommandLine}, which quotes the arguments. It runs
 * without a terminal, in the home directory of the login user. A {@link Kind#POWER} request goes to the node's BMC
 * instead of a shell.
 *
 * @param id names the command on its node and in the transcript: letters, digits, {@code .}, {@code _} and {@code -}.
 *     Stays the same when a step is repeated after a crash, so that a change starts once. Differs per round of a loop
 * @param line the script for the shell, or the request to the BMC
 * @param input the text for standard input; empty for none
 * @param deadline how long the command may take after it is sent. A read-only command is then killed with all its
 *     processes. A change keeps running, and the caller collects its result by running the same command again. A power
 *     request may still take effect after the deadline
 * @param hostLocale whether the line runs in the locale of the node's login, rather than with {@code LC_ALL=C}
 * @param script the script that the first word of the line names; the runner brings it to the node
 * @param byUser whether the line comes from a diagram or the inventory. Only such a line gets the secrets that it names
 */
@Sends(value = "test -d", source = "POSIX")
public record Command(
        String id,
        String line,
        String input,
        Kind kind,
        Duration deadline,
        boolean hostLocale,
        Optional<ScriptCall> script,
        boolean byUser,
        CommandSecrets secrets,
        Purpose purpose,
        Job job) {

    /** Where a node keeps the job directory of each change, relative to the home of the login user. */
    public static final String JOB_FOLDER = ".quiesce/";

    /** The short id of the download of a patch. Unlike other changes, it leaves its node in service. */
    public static final String DOWNLOAD = "download-packages";

    private static final Pattern ID = Pattern.compile("[A-Za-z0-9][A-Za-z0-9._-]{0,200}");

    /**
     * What a command does, for the record and the audit log.
     *
     * @param text such as "Stop the virtual machine web01"; empty if it is not stated
     * @param isPoll whether a wait repeats the change to read a state. Such a change writes only Quiesce's own
     *     snapshots or files
     */
    public record Purpose(String text, boolean isPoll) {
        static final Purpose UNSTATED = new Purpose("", false);
    }

    /**
     * What the record knows and wants of a change's job.
     *
     * @param isLaunched whether the node has confirmed its start. The call then only attaches, and never starts it
     * @param listener gets the output while the job runs
     * @param machine where it may start
     * @param isPolled see {@link #polled}
     */
    public record Job(
            boolean isLaunched, Optional<OutputListener> listener, ExpectedMachine machine, boolean isPolled) {
        static final Job NEW = new Job(false, Optional.empty(), ExpectedMachine.ANY, false);
    }

    /** How a command is run on its node. */
    public enum Kind {
        /** A read-only command: attached to the connection, killed at its deadline, repeated freely. */
        READ,
        /** A change: runs as a detached job, which starts exactly once per id, even if the connection breaks. */
        ACT,
        /**
         * A change that takes the node down, such as a shutdown. It starts once like any change, but the call returns
         * within seconds. {@code Exited(0)} means that the job started; another code means that it failed right away.
         * The job removes its own files from the node once it has exited with 0.
         */
        LAST_ACT,
        /**
         * A change that may take hours. It starts once like any change, but the call returns at once. {@code Exited(0)}
         * means that the job is running or has succeeded. If it fails later, the next call returns its exit code.
         */
        LONG_ACT,
        /**
         * A request to the node's BMC, or its other means of switching power. The line is one that
         * {@code io.quiesce.remote.power} knows, such as {@code power on}. Each call sends the request at most once,
         * regardless of its id. Requesting the current state changes nothing. Nothing is stored on the node.
         */
        POWER;

        /**
         * Whether the command runs as a detached job. It then starts once per id, and the node keeps its result until
         * {@link CommandRunner#forget} is called.
         */
        public boolean isChange() {
            return this == ACT || this == LAST_ACT || this == LONG_ACT;
        }
    }

    public Command {
        if (!ID.matcher(id).matches()) {
            throw new IllegalArgumentException("command id is '%s', expected %s".formatted(id, ID.pattern()));
        }
        if (line.isBlank()) {
            throw new IllegalArgumentException("command " + id + " has an empty line");
        }
        if (deadline.isNegative() || deadline.isZero()) {
            throw new IllegalArgumentException(
                    "command %s has the deadline %s, expected more than zero".formatted(id, deadline));
        }
        if (script.isPresent() && !input.isEmpty()) {
            throw new IllegalArgumentException("command " + id + " has a script, which takes no input");
        }
    }

    /** A command that runs with {@code LC_ALL=C}, so that its output can be parsed. */
    public Command(String id, String line, String input, Kind kind, Duration deadline) {
        this(
                id,
                line,
                input,
                kind,
                deadline,
                false,
                Optional.empty(),
                false,
                CommandSecrets.NONE,
                Purpose.UNSTATED,
                Job.NEW);
    }

    public static Command readOnly(String id, String line, Duration deadline) {
        return new Command(id, line, "", Kind.READ, deadline);
    }

    public static Command change(String id, String line, Duration deadline) {
        return new Command(id, line, "", Kind.ACT, deadline);
    }

    public static Command lastChange(String id, String line, Duration deadline) {
        return new Command(id, line, "", Kind.LAST_ACT, deadline);
    }

    public static Command longChange(String id, String line, Duration deadline) {
        return new Command(id, line, "", Kind.LONG_ACT, deadline);
    }

    public static Command power(String id, String line, Duration deadline) {
        return new Command(id, line, "", Kind.POWER, deadline);
    }

    /** The same command, given this text on standard input. */
    public Command withInput(String text) {
        return new Command(id, line, text, kind, deadline, hostLocale, script, byUser, secrets, purpose, job);
    }

    /**
     * For a script that wraps a command in guards and probes: names that command in a first comment line. A list that shows
     * only a script's first line then agrees with the plan.
     */
    public Command wrapping(String command) {
        String headed = "# runs: " + command.replaceAll("\\R", " ") + "\n" + line;
        return new Command(id, headed, input, kind, deadline, hostLocale, script, byUser, secrets, purpose, job);
    }

    public Command withDeadline(Duration other) {
        return new Command(id, line, input, kind, other, hostLocale, script, byUser, secrets, purpose, job);
    }

    /** The same command under another id. */
    public Command withId(String otherId) {
        return new Command(otherId, line, input, kind, deadline, hostLocale, script, byUser, secrets, purpose, job);
    }

    /** The same command, with the script that its first word names. */
    public Command withScript(ScriptCall call) {
        return new Command(
                id, line, input, kind, deadline, hostLocale, Optional.of(call), byUser, secrets, purpose, job);
    }

    /** Like {@link #fromUser}, and also runs in the node's own locale. Use it only if the output is not parsed. */
    public Command inHostLocale() {
        return new Command(id, line, input, kind, deadline, true, script, true, secrets, purpose, job);
    }

    /** The same command, marked as written by a user, so that it gets the secrets that it names. */
    public Command fromUser() {
        return new Command(id, line, input, kind, deadline, hostLocale, script, true, secrets, purpose, job);
    }

    /** The same command, with a name that an administrator understands. */
    public Command describedAs(String text) {
        return new Command(
                id, line, input, kind, deadline, hostLocale, script, byUser, secrets, new Purpose(text, false), job);
    }

    /**
     * Like {@link #describedAs}, for a change that is a {@linkplain Purpose#isPoll poll}. The text follows "Began to
     * poll".
     */
    public Command describedAsPoll(String text) {
        return new Command(
                id, line, input, kind, deadline, hostLocale, script, byUser, secrets, new Purpose(text, true), job);
    }

    public Command withSecrets(CommandSecrets given) {
        return new Command(id, line, input, kind, deadline, hostLocale, script, byUser, given, purpose, job);
    }

    public Command withJob(Job known) {
        return new Command(id, line, input, kind, deadline, hostLocale, script, byUser, secrets, purpose, known);
    }

    /** The same change, which any other machine or boot refuses with {@code WRONG_MACHINE}. */
    public Command onlyOn(ExpectedMachine machine) {
        return withJob(new Job(job.isLaunched(), job.listener(), machine, job.isPolled()));
    }

    /**
     * The same change, for a step that asks for its result in later rounds. Its launch waits for a few seconds, and a poll
     * not at all. The step is woken when the change ends, so it may pause for up to half a minute.
     */
    public Command polled() {
        return withJob(new Job(job.isLaunched(), job.listener(), job.machine(), true));
    }

    /** Returns the names of the secrets that the command gets. */
    public Set<String> secretNames() {
        return byUser ? CommandSecrets.namesIn(line, script.map(ScriptCall::script)) : Set.of();
    }

    /** What the record calls the command: its script's first comment line, or else its purpose. Empty if it has neither. */
    public String name() {
        String stated = purpose.isPoll() ? "Poll " + purpose.text() : purpose.text();
        return script.map(call -> call.script().sentence().replaceFirst("\\.$", ""))
                .filter(sentence -> !sentence.isEmpty())
                .orElse(stated);
    }

    /** A read-only command that exits with 0 if this change's job directory exists on the node, and with 1 if not. */
    public Command arrivalProbe() {
        return readOnly("arrived", CommandLine.build("test", "-d", JOB_FOLDER + id), Duration.ofSeconds(30))
                .describedAs("Check whether a change has reached the host");
    }

    /** Without the input, which may be a secret. */
    @Override
    public String toString() {
        return "Command[id=%s, line=%s, kind=%s, deadline=%s]".formatted(id, line, kind, deadline);
    }
}
