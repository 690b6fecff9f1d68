package io.quiesce.transcript;

import io.quiesce.OnPostgres;
import org.junit.jupiter.api.Tag;

@OnPostgres
@Tag("matrix")
@Tag("ci")
final class BugReportsOnPostgresIT extends BugReportsIT {}
