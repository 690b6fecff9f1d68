package io.quiesce.runs;

import io.quiesce.OnPostgres;
import org.junit.jupiter.api.Tag;

@OnPostgres
@Tag("matrix")
@Tag("ci")
final class RunsOnPostgresIT extends RunsIT {}
