package io.quiesce.app.start;

import io.quiesce.core.database.DurablePath;
import io.quiesce.core.database.RecoveringDriver;
import java.time.Duration;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.springframework.context.ApplicationContextInitializer;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.core.env.ConfigurableEnvironment;
import org.springframework.core.env.MapPropertySource;

/**
 * Adds the settings that Quiesce relies on to the JDBC URL. A setting that the URL already has is left alone,
 * except for {@link DurablePath#SETTINGS}.
 *
 * <p>H2 writes each commit at once, so that the commit survives a killed process. By default H2 writes up to half a
 * second later. The transcript could then miss commands that the hosts received, and a step would repeat its changes
 * under a new id. With {@link DurablePath}, the commit survives a power cut too, and
 * {@link RecoveringDriver} repairs what H2 leaves wrong after one.
 *
 * <p>H2 uses {@code async:} files. An ordinary file closes when a thread is interrupted while reading or writing it.
 * Cancelling a running step could then stop the whole engine.
 *
 * <p>H2 caches no statements. A cached statement reuses its last result until a commit has reached the disk, although
 * other statements already see that commit. A reader could then find a new task with the old plan.
 * {@code OPTIMIZE_REUSE_RESULTS=0} would also prevent that, but repeats each subquery for every row. A large cache is
 * slow too, because H2 goes through all cached statements whenever a transaction begins to write to a table.
 *
 * <p>The PostgreSQL driver times out after half a minute. By default it waits for ever when the network drops all
 * packets. The server is set to detect a dead engine quickly too. Otherwise an engine that lost power in a transaction
 * would keep its locks for 15 minutes or more. Other engines could not take over its work meanwhile.
 */
final class DatabaseAddress implements ApplicationContextInitializer<ConfigurableApplicationContext> {

    private static final String URL = "spring.datasource.url";

    /** Hikari's own setting, which outranks an {@code org.h2.Driver} in {@code spring.datasource.driver-class-name}. */
    private static final String DRIVER = "spring.datasource.hikari.driver-class-name";

    /** Matches an H2 URL whose path has no scheme other than {@code file:}. A single letter is a Windows drive. */
    private static final Pattern ORDINARY_FILE = Pattern.compile("^(?i:jdbc:h2:(file:)?)(?![a-zA-Z]{2,}:)");

    /** Matches an H2 URL that names a local file, up to the file's schemes. */
    private static final Pattern LOCAL_FILE = Pattern.compile("(?i)^jdbc:h2:(?!(mem|tcp|ssl):)(file:)?(durable:)?");

    private static final Map<String, String> POSTGRESQL =
            Map.of("ApplicationName", "quiesce", "connectTimeout", "5", "tcpKeepAlive", "true");

    /** Generous, since the statements of Quiesce and Camunda take milliseconds. */
    private static final Duration MAX_STATEMENT = Duration.ofSeconds(30);

    /**
     * A migration can take minutes, as when it indexes 17 million words. One that timed out would begin again at each
     * start.
     */
    private static final Duration MAX_MIGRATION = Duration.ofHours(2);

    private static final String INIT_SQL = "spring.datasource.hikari.connection-init-sql";

    /** Lets the server drop dead sessions. The idle timeout is long, because a migration may be idle for minutes. */
    private static final String DROP_DEAD_SESSIONS = "set tcp_keepalives_idle = 5; set tcp_keepalives_interval = 2;"
            + " set tcp_keepalives_count = 3; set tcp_user_timeout = 11000;"
            + " set idle_in_transaction_session_timeout = '10min'";

    @Override
    public void initialize(ConfigurableApplicationContext context) {
        DurablePath.install();
        ConfigurableEnvironment environment = context.getEnvironment();
        Map<String, Object> added = addedProperties(environment.getProperty(URL, ""));
        added.keySet().removeIf(name -> !name.equals(URL) && environment.containsProperty(name));
        environment.getPropertySources().addFirst(new MapPropertySource("reliable database", added));
    }

    /** Returns the Spring properties to set for this JDBC URL. */
    static Map<String, Object> addedProperties(String url) {
        Map<String, Object> added = new TreeMap<>();
        if (!url.equals(reliableUrl(url))) {
            added.put(URL, reliableUrl(url));
        }
        if (LOCAL_FILE.matcher(url).find()) {
            added.put(DRIVER, RecoveringDriver.class.getName());
        }
        if (url.toLowerCase(Locale.ROOT).startsWith("jdbc:postgresql:")) {
            added.put(INIT_SQL, DROP_DEAD_SESSIONS);
            // with its own URL, Flyway opens its own connection, and then needs the user and the password too
            added.put("spring.flyway.url", postgresUrl(url, MAX_MIGRATION));
            added.put("spring.flyway.user", "${spring.datasource.username:}");
            added.put("spring.flyway.password", "${spring.datasource.password:}");
        }
        return added;
    }

    static String reliableUrl(String url) {
        String lowerCase = url.toLowerCase(Locale.ROOT);
        if (lowerCase.startsWith("jdbc:postgresql:")) {
            return postgresUrl(url, MAX_STATEMENT);
        }
        if (!lowerCase.startsWith("jdbc:h2:")) {
            return url;
        }
        return withDefault(withDefault(withDurableFile(url), "WRITE_DELAY", 0), "QUERY_CACHE_SIZE", 0);
    }

    private static String withDurableFile(String h2Url) {
        Matcher file = LOCAL_FILE.matcher(ORDINARY_FILE.matcher(h2Url).replaceFirst("jdbc:h2:async:"));
        return file.find()
                ? file.replaceFirst("jdbc:h2:durable:").replaceAll("(?i);(WRITE_DELAY|MAX_COMPACT_TIME)=[^;]*", "")
                        + DurablePath.SETTINGS
                : h2Url;
    }

    private static String withDefault(String h2Url, String setting, int value) {
        String prefix = ";" + setting + "=";
        return h2Url.toUpperCase(Locale.ROOT).contains(prefix) ? h2Url : h2Url + prefix + value;
    }

    private static String postgresUrl(String url, Duration socketTimeout) {
        Map<String, String> settings = new TreeMap<>(POSTGRESQL);
        settings.put("socketTimeout", String.valueOf(socketTimeout.toSeconds()));
        StringBuilder all = new StringBuilder(url);
        settings.forEach((name, value) -> {
            if (!url.matches(".*[?&]" + name + "=.*")) {
                String separator = all.indexOf("?") < 0 ? "?" : "&";
                all.append(separator + name + "=" + value);
            }
        });
        return all.toString();
    }
}
