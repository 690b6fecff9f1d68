package io.quiesce.runs.control;

import io.quiesce.OnPostgres;
import org.junit.jupiter.api.Tag;

@OnPostgres
@Tag("matrix")
@Tag("ci")
final class OldRunsOnPostgresIT extends OldRunsIT {}
