package io.quiesce.lease;

import io.quiesce.Postgres;
import org.junit.jupiter.api.Tag;

@Tag("matrix")
class ControllersOnPostgresIT extends ControllersTest {

    @Override
    Controllers empty() {
        return new ControllersInMemory(Postgres.empty().url()).controllers();
    }
}
