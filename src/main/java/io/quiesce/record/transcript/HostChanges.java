package io.quiesce.record.transcript;

import io.quiesce.core.command.Command;
import io.quiesce.core.command.Target;
import io.quiesce.record.audit.AuditEvent;
import io.quiesce.record.audit.AuditKind;
import java.util.Optional;
import java.util.Set;
import org.springframework.jdbc.core.simple.JdbcClient;

/**
 * Builds the audit events of commands that change a host. An event names its command by number and never quotes it,
 * because a line may hold a value from a form or from a host's output.
 */
final class HostChanges {

    private static final Set<String> POWER_QUERIES = Set.of("power state", "power uuid");

    private HostChanges() {}

    /**
     * Returns empty for a read-only command.
     *
     * @param number the command's line in the transcript
     */
    static Optional<AuditEvent> toAuditEvent(
            JdbcClient jdbc, Origin origin, Target target, Command command, long number, boolean isStop) {
        boolean isChange = command.kind().isChange()
                || isStop
                || (command.kind() == Command.Kind.POWER && !POWER_QUERIES.contains(command.line()));
        if (!isChange) {
            return Optional.empty();
        }
        if (command.purpose().isPoll()) {
            return poll(jdbc, origin, target, command, number);
        }
        String text = isStop ? "Stopped the run's remaining processes" : text(origin, target, command);
        return Optional.of(AuditEvent.of(AuditKind.HOST_CHANGED, origin.person(), text)
                .withRun(origin.runId())
                .withCluster(target.cluster())
                .withNode(target.node())
                .with("command", number)
                .with("step", origin.step())
                .with(
                        "script",
                        command.script().map(call -> call.script().name()).orElse("")));
    }

    /** Only the first poll of a kind on a node is an event. The run's record has them all. */
    private static Optional<AuditEvent> poll(
            JdbcClient jdbc, Origin origin, Target target, Command command, long number) {
        String text = "Began to poll " + command.purpose().text();
        boolean isFirst = jdbc.sql("select no from audit_event where run_id = ? and node || '' = ? and text = ?")
                .params(origin.runId(), target.node(), text)
                .query(Long.class)
                .list()
                .isEmpty();
        return Optional.of(AuditEvent.of(AuditKind.HOST_POLLED, origin.person(), text)
                        .withRun(origin.runId())
                        .withCluster(target.cluster())
                        .withNode(target.node())
                        .with("command", number)
                        .with("step", origin.step()))
                .filter(any -> isFirst);
    }

    /**
     * Whether this change only asks about one that has an entry already, although that entry cannot go on. That concerns
     * a request to shut down.
     */
    static boolean repeatsEarlierEntry(JdbcClient jdbc, Command command) {
        String sql = """
                select kind = 'last_act' and (outcome is null or outcome <> 'exited') from command
                where command_id = ? and (outcome is null or outcome <> 'not started')
                order by sent_at desc, no desc fetch first 1 rows only""";
        return jdbc.sql(sql).param(command.id()).query(Boolean.class).optional().orElse(false);
    }

    private static String text(Origin origin, Target target, Command command) {
        if (command.kind() == Command.Kind.POWER) {
            return "Sent '%s' to the BMC".formatted(command.line());
        }
        if (command.script().isPresent()) {
            String sentence = command.script().get().script().sentence().replaceFirst("\\.$", "");
            return sentence.isEmpty() ? "Ran " + command.script().get().script().name() : sentence;
        }
        if (!command.purpose().text().isEmpty()) {
            return command.purpose().text();
        }
        String prefix = origin.prefix(target.node());
        String name = command.id().startsWith(prefix) ? command.id().substring(prefix.length()) : command.id();
        return "Sent '%s' in the step %s".formatted(name, origin.step());
    }
}
