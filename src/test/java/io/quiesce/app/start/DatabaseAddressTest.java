package io.quiesce.app.start;

import static io.quiesce.app.start.DatabaseAddress.addedProperties;
import static io.quiesce.app.start.DatabaseAddress.reliableUrl;
import static org.assertj.core.api.Assertions.assertThat;

import io.quiesce.core.database.DurablePath;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import javax.sql.DataSource;
import org.flywaydb.core.Flyway;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.flyway.autoconfigure.FlywayAutoConfiguration;
import org.springframework.boot.flyway.autoconfigure.FlywayMigrationStrategy;
import org.springframework.boot.jdbc.autoconfigure.DataSourceAutoConfiguration;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.jdbc.datasource.SimpleDriverDataSource;
import org.springframework.jdbc.datasource.SingleConnectionDataSource;

class DatabaseAddressTest {

    @Test
    void anH2FileIsOpenedWithoutWriteDelay() {
        assertThat(reliableUrl("jdbc:h2:file:./data/quiesce;DB_CLOSE_ON_EXIT=FALSE"))
                .isEqualTo(
                        "jdbc:h2:durable:async:./data/quiesce;DB_CLOSE_ON_EXIT=FALSE;WRITE_DELAY=0;MAX_COMPACT_TIME=0;QUERY_CACHE_SIZE=0");
        assertThat(reliableUrl("jdbc:h2:~/quiesce"))
                .isEqualTo("jdbc:h2:durable:async:~/quiesce;WRITE_DELAY=0;MAX_COMPACT_TIME=0;QUERY_CACHE_SIZE=0");
        assertThat(reliableUrl("jdbc:h2:C:/quiesce"))
                .isEqualTo("jdbc:h2:durable:async:C:/quiesce;WRITE_DELAY=0;MAX_COMPACT_TIME=0;QUERY_CACHE_SIZE=0");
    }

    @Test
    void anotherWayToTheFileIsMadeDurableOnceButAServerIsNot() {
        assertThat(reliableUrl(reliableUrl("jdbc:h2:./quiesce")))
                .containsOnlyOnce("durable:")
                .containsOnlyOnce("WRITE_DELAY");
        assertThat(reliableUrl("jdbc:h2:async:./quiesce"))
                .isEqualTo("jdbc:h2:durable:async:./quiesce;WRITE_DELAY=0;MAX_COMPACT_TIME=0;QUERY_CACHE_SIZE=0");
        assertThat(reliableUrl("jdbc:h2:file:nio:./quiesce"))
                .isEqualTo("jdbc:h2:durable:nio:./quiesce;WRITE_DELAY=0;MAX_COMPACT_TIME=0;QUERY_CACHE_SIZE=0");
        assertThat(reliableUrl("jdbc:h2:tcp://db/quiesce"))
                .isEqualTo("jdbc:h2:tcp://db/quiesce;WRITE_DELAY=0;QUERY_CACHE_SIZE=0");
    }

    @Test
    void aReaderNeverSeesHalfOfACommit(@TempDir Path folder) throws SQLException {
        DurablePath.install();
        String url = reliableUrl("jdbc:h2:" + folder.resolve("db"));
        try (Connection writing = DriverManager.getConnection(url);
                Connection reading = DriverManager.getConnection(url)) {
            JdbcClient writer = JdbcClient.create(new SingleConnectionDataSource(writing, true));
            JdbcClient reader = JdbcClient.create(new SingleConnectionDataSource(reading, true));
            writer.sql("create table plan as select 0 version; create table task as select 0 version")
                    .update();
            writing.setAutoCommit(false);

            CompletableFuture<Void> commits = CompletableFuture.runAsync(() -> IntStream.rangeClosed(1, 200)
                    .forEach(version -> writer.sql("update plan set version = ?; update task set version = ?; commit")
                            .params(version, version)
                            .update()));

            for (int read = 1; !commits.isDone(); read++) {
                // the changing parameter keeps H2 from reusing this result
                int task = reader.sql("select version from task where version > ?")
                        .param(-read)
                        .query(Integer.class)
                        .single();
                assertThat(reader.sql("select version from plan")
                                .query(Integer.class)
                                .single())
                        .isGreaterThanOrEqualTo(task);
            }
            commits.join();
        }
    }

    @Test
    void aServerThatDoesNotAnswerIsGivenUp() {
        assertThat(reliableUrl("jdbc:postgresql://db/quiesce"))
                .isEqualTo("jdbc:postgresql://db/quiesce"
                        + "?ApplicationName=quiesce&connectTimeout=5&socketTimeout=30&tcpKeepAlive=true");
    }

    @Test
    void aMigrationMayTakeLongerThanAnyOtherStatement() {
        assertThat(addedProperties("jdbc:postgresql://db/quiesce"))
                .containsEntry(
                        "spring.flyway.url",
                        "jdbc:postgresql://db/quiesce"
                                + "?ApplicationName=quiesce&connectTimeout=5&socketTimeout=7200&tcpKeepAlive=true")
                .containsKeys("spring.flyway.user", "spring.flyway.password");
    }

    @Test
    void flywayLogsInAsTheApplicationDoes() {
        new ApplicationContextRunner()
                .withConfiguration(
                        AutoConfigurations.of(DataSourceAutoConfiguration.class, FlywayAutoConfiguration.class))
                .withPropertyValues(
                        "spring.datasource.url=jdbc:postgresql://db.invalid/quiesce",
                        "spring.datasource.username=q",
                        "spring.datasource.password=s3cret")
                .withInitializer(new DatabaseAddress())
                .withBean(FlywayMigrationStrategy.class, () -> nothingIsMigrated -> {})
                .run(context -> assertThat(
                                context.getBean(Flyway.class).getConfiguration().getDataSource())
                        .isInstanceOfSatisfying(SimpleDriverDataSource.class, own -> {
                            assertThat(own.getUrl()).contains("socketTimeout=7200");
                            assertThat(own.getUsername()).isEqualTo("q");
                            assertThat(own.getPassword()).isEqualTo("s3cret");
                        }));
    }

    @Test
    void settingsGivenInTheUrlAreKeptExceptForAWriteDelay() {
        assertThat(reliableUrl("jdbc:h2:~/quiesce;write_delay=100;query_cache_size=8"))
                .isEqualTo("jdbc:h2:durable:async:~/quiesce;query_cache_size=8;WRITE_DELAY=0;MAX_COMPACT_TIME=0");
        assertThat(reliableUrl("jdbc:postgresql://db/quiesce?user=q&socketTimeout=90&tcpKeepAlive=false"))
                .isEqualTo("jdbc:postgresql://db/quiesce?user=q&socketTimeout=90&tcpKeepAlive=false"
                        + "&ApplicationName=quiesce&connectTimeout=5");
    }

    @Test
    void aServerMissesAnEngineWhoseMachineIsGone() {
        assertThat(addedProperties("jdbc:postgresql://db/quiesce").get("spring.datasource.hikari.connection-init-sql"))
                .asString()
                .contains("tcp_keepalives_idle = 5", "tcp_user_timeout = 11000");
        assertThat(addedProperties("jdbc:h2:~/quiesce"))
                .doesNotContainKey("spring.datasource.hikari.connection-init-sql");
    }

    @Test
    void thePoolRecoversAFileWhicheverDriverTheSettingsName(@TempDir Path folder) throws SQLException {
        String url = "jdbc:h2:" + folder.resolve("db");
        try (Connection crashed = DriverManager.getConnection(url, "sa", "")) {
            crashed.createStatement()
                    .execute("create table entry (no int generated by default as identity primary key);"
                            + "insert into entry values (1)");
        }

        new ApplicationContextRunner()
                .withConfiguration(AutoConfigurations.of(DataSourceAutoConfiguration.class))
                .withPropertyValues(
                        "spring.datasource.url=" + url,
                        "spring.datasource.username=sa",
                        "spring.datasource.driver-class-name=org.h2.Driver")
                .withInitializer(new DatabaseAddress())
                .run(context -> assertThat(new JdbcTemplate(context.getBean(DataSource.class))
                                .update("insert into entry default values"))
                        .isOne());
    }

    @Test
    void aDatabaseInMemoryCachesNoStatementsEither() {
        assertThat(reliableUrl("jdbc:h2:mem:x")).isEqualTo("jdbc:h2:mem:x;WRITE_DELAY=0;QUERY_CACHE_SIZE=0");
    }

    @Test
    void otherDatabasesAreLeftAlone() {
        assertThat(reliableUrl("")).isEmpty();
    }
}
