package io.quiesce.execution.api;

import io.quiesce.OnPostgres;
import org.junit.jupiter.api.Tag;

@Tag("matrix")
@OnPostgres
final class StuckWorkOnPostgresIT extends StuckWorkIT {}
