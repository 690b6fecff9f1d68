package io.quiesce.app.start;

import io.quiesce.access.directory.InvalidSsoSettingException;
import io.quiesce.automation.notifications.NotificationSettingsException;
import io.quiesce.core.database.NotALabDatabaseException;
import io.quiesce.core.database.UnusableDatabaseException;
import io.quiesce.inventory.yaml.InvalidInventoryException;
import io.quiesce.lab.state.LabException;
import io.quiesce.run.execution.EngineNameTakenException;
import io.quiesce.run.execution.SharedSessionsException;
import io.quiesce.runbooks.folder.UnusableFolderException;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.diagnostics.AbstractFailureAnalyzer;
import org.springframework.boot.diagnostics.FailureAnalysis;

/** Says in plain words, without a stack trace, why Quiesce does not start and what to do about it. */
final class StartFailureAnalyzer extends AbstractFailureAnalyzer<Throwable> {

    private record Advice(Class<? extends Throwable> cause, String action) {}

    private static final List<Advice> ADVICE = List.of(
            new Advice(
                    EngineNameTakenException.class,
                    "Give this engine a unique name with --quiesce.work.engine=…, and keep it across restarts. Nothing was started."),
            new Advice(
                    UnusableFolderException.class,
                    "Create the folder, or correct or remove --quiesce.runbooks, and start again. Nothing was deployed."),
            new Advice(
                    InvalidInventoryException.class,
                    "Correct the file and start again; inventory/sample.yml is an example. Nothing was started."),
            new Advice(
                    NotALabDatabaseException.class,
                    "For real hosts, name the inventory: --quiesce.inventory=…. For the lab, name another database,"
                            + " or mark this one as a lab database: --quiesce.lab-database=true. Nothing in it was changed."),
            new Advice(UnusableDatabaseException.class, "Nothing was started, and no data was changed."),
            new Advice(
                    LabException.class,
                    "Fix this, or start with an inventory of real hosts (inventory/sample.yml explains it)."),
            new Advice(
                    NotificationSettingsException.class,
                    "Correct the settings and start again; see docs/reference/settings.md. Nothing was sent."),
            new Advice(
                    InvalidSsoSettingException.class,
                    "Correct the setting and start again; see docs/single-sign-on.md. Nothing was started."),
            new Advice(
                    SharedSessionsException.class,
                    "Use session pooling (PgBouncer: pool_mode = session), or connect directly to PostgreSQL. Nothing was started."));

    /** Returns null for any other failure, which Spring Boot then reports itself. */
    @Override
    protected @Nullable FailureAnalysis analyze(Throwable failure, Throwable unused) {
        for (Advice advice : ADVICE) {
            Throwable cause = findCause(failure, advice.cause());
            if (cause != null) {
                String opening = cause instanceof LabException ? "The lab cannot start: " : "";
                return new FailureAnalysis(opening + cause.getMessage(), advice.action(), cause);
            }
        }
        return null;
    }
}
