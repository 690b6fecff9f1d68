package io.quiesce.runbooks.deploy;

import io.quiesce.core.database.EngineViews;
import io.quiesce.core.database.SqlClient;
import java.util.List;
import java.util.Optional;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;

/** Stores the digests of the runbooks last deployed from folders, and finds the versions in force. Thread-safe; uses the caller's transaction. */
@Component
final class DeployedRunbooks {

    private final SqlClient database;

    DeployedRunbooks(JdbcClient jdbc) {
        this.database = new SqlClient(jdbc);
    }

    /** Returns the digests of the last deployment, and locks their row until the transaction ends. */
    Optional<Digests> findForUpdate(DeploymentSource deploymentSource, String runbook) {
        String sql = "select files, content from deployed_runbook where runbook = ? and door = ? for update";
        return database.sql(sql, runbook, deploymentSource).optional(Digests.class);
    }

    /**
     * Inserts the digests after {@link #findForUpdate} has found none.
     *
     * @throws org.springframework.dao.DuplicateKeyException if another engine has inserted them meanwhile
     */
    void insert(DeploymentSource deploymentSource, String runbook, Digests digests) {
        String sql = "insert into deployed_runbook (runbook, door, files, content) values (?, ?, ?, ?)";
        database.update(sql, runbook, deploymentSource, digests.files(), digests.content());
    }

    /** Updates or inserts the digests. */
    void save(DeploymentSource deploymentSource, String runbook, Digests digests) {
        String sql = "update deployed_runbook set files = ?, content = ? where runbook = ? and door = ?";
        int known = database.update(sql, digests.files(), digests.content(), runbook, deploymentSource);
        if (known == 0) {
            insert(deploymentSource, runbook, digests);
        }
    }

    /** Leaves out versions with a tenant, which nobody can start. */
    Optional<String> deploymentOfLatestVersion(String process) {
        String sql =
                "select deployment from %s d where process = ? and tenant is null order by version desc fetch first 1 rows only"
                        .formatted(EngineViews.DEFINITIONS);
        return database.sql(sql, process).optional(String.class);
    }

    /** Returns the id of the latest definition of each process that is named after the stack. */
    List<String> latestVersionsOf(String stack) {
        String sql = """
                select id from %1$s d where process like ? and tenant is null
                and version = (select max(version) from %1$s o where o.process = d.process and o.tenant is null)""";
        return database.sql(sql.formatted(EngineViews.DEFINITIONS), stack + "-%")
                .list(String.class);
    }

    /** Returns the ids of the processes whose latest version people can start. */
    List<String> startableIds() {
        String sql = """
                select process from %1$s d where is_startable and tenant is null
                and version = (select max(version) from %1$s o where o.process = d.process and o.tenant is null)""";
        return database.sql(sql.formatted(EngineViews.DEFINITIONS)).list(String.class);
    }

    List<String> idsFrom(DeploymentSource deploymentSource) {
        return database.sql("select runbook from deployed_runbook where door = ?", deploymentSource)
                .list(String.class);
    }

    void forget(DeploymentSource deploymentSource, String runbook) {
        database.update("delete from deployed_runbook where runbook = ? and door = ?", runbook, deploymentSource);
    }
}
