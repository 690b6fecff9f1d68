package io.quiesce.web.history;

import javax.sql.DataSource;
import org.camunda.bpm.engine.ProcessEngine;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.jdbc.support.JdbcUtils;
import org.springframework.jdbc.support.MetaDataAccessException;
import org.springframework.stereotype.Component;

/**
 * On H2, indexes the engine's table of process instances by all columns that the run search filters or sorts by. H2
 * scans 20,000 runs in the index within 50 ms, but needs a second for the rows themselves. PostgreSQL needs no such
 * index, and rejects index rows longer than a third of a page.
 */
@Component
final class RunIndex {

    /** Depends on the engine so that its tables exist. The engine creates them after our migrations have run. */
    RunIndex(ProcessEngine engine, DataSource database) throws MetaDataAccessException {
        String product = JdbcUtils.extractDatabaseMetaData(database, metadata -> metadata.getDatabaseProductName());
        if (product.equals("H2")) {
            JdbcClient.create(database)
                    .sql(
                            """
                            create index if not exists QUIESCE_RUNS on ACT_HI_PROCINST (SUPER_PROCESS_INSTANCE_ID_,
                                START_TIME_, END_TIME_, DURATION_, PROC_DEF_KEY_, PROC_DEF_ID_, BUSINESS_KEY_,
                                START_USER_ID_, END_ACT_ID_, STATE_, DELETE_REASON_, ID_)""")
                    .update();
        }
    }
}
