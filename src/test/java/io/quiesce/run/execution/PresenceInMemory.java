package io.quiesce.run.execution;

import java.time.Duration;
import java.util.List;
import javax.sql.DataSource;
import org.springframework.boot.jdbc.autoconfigure.JdbcConnectionDetails;

/** The engine {@code one} in a test's own database. */
public final class PresenceInMemory {

    /** Spares the engine the session that guards its name. */
    private record NoServer(String getUsername, String getPassword, String getJdbcUrl)
            implements JdbcConnectionDetails {
        NoServer() {
            this("", "", "jdbc:none");
        }
    }

    private PresenceInMemory() {}

    public static Presence register(DataSource source) {
        Presence presence = new Presence(
                source,
                new NoServer(),
                new WorkSettings("one", 1, 1, Duration.ofSeconds(1), Duration.ofSeconds(9), List.of()));
        presence.register(() -> {});
        return presence;
    }
}
