package io.quiesce.app.start;

import io.quiesce.access.directory.WrongSsoSetting;
import io.quiesce.automation.notifications.channels.NoticeFaults;
import io.quiesce.core.database.NotALabDatabase;
import io.quiesce.inventory.yaml.InventoryFaults;
import io.quiesce.lab.state.LabFailure;
import io.quiesce.run.execution.engines.EngineNameTaken;
import io.quiesce.run.execution.engines.SharedSessions;
import io.quiesce.runbooks.folder.FolderUnusable;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.diagnostics.AbstractFailureAnalyzer;
import org.springframework.boot.diagnostics.FailureAnalysis;

/** Says in plain words, without a stack trace, why Quiesce does not start and what to do about it. */
final class StartFailureAnalyzer extends AbstractFailureAnalyzer<Throwable> {

    private record Advice(Class<? extends Throwable> cause, String action) {}

    private static final List<Advice> ADVICE = List.of(
            new Advice(
                    EngineNameTaken.class,
                    "Give this engine a unique name with --quiesce.work.engine=…, and keep it across restarts. Nothing was started."),
            new Advice(
                    FolderUnusable.class,
                    "Create the folder, or correct or remove --quiesce.runbooks, and start again. Nothing was deployed."),
            new Advice(
                    InventoryFaults.class,
                    "Correct the file and start again; inventory/sample.yml is an example. Nothing was started."),
            new Advice(
                    NotALabDatabase.class,
                    "For real hosts, name the inventory: --quiesce.inventory=…. For the lab, name another database,"
                            + " or mark this one as a lab database: --quiesce.lab-database=true. Nothing in it was changed."),
            new Advice(
                    LabFailure.class,
                    "Fix this, or start with an inventory of real hosts (inventory/sample.yml explains it)."),
            new Advice(
                    NoticeFaults.class,
                    "Correct the settings and start again; see docs/reference/settings.md. Nothing was sent."),
            new Advice(
                    WrongSsoSetting.class,
                    "Correct the setting and start again; see docs/single-sign-on.md. Nothing was started."),
            new Advice(
                    SharedSessions.class,
                    "Use session pooling (PgBouncer: pool_mode = session), or connect directly to PostgreSQL. Nothing was started."));

    /** Returns null for any other failure, which Spring Boot then reports itself. */
    @Override
    protected @Nullable FailureAnalysis analyze(Throwable failure, Throwable unused) {
        for (Advice advice : ADVICE) {
            Throwable cause = findCause(failure, advice.cause());
            if (cause != null) {
                String opening = cause instanceof LabFailure ? "The lab cannot start: " : "";
                return new FailureAnalysis(opening + cause.getMessage(), advice.action(), cause);
            }
        }
        return null;
    }
}
