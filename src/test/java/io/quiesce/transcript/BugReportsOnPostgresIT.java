package io.quiesce.transcript;

import io.quiesce.OnPostgres;

@OnPostgres
final class BugReportsOnPostgresIT extends BugReportsIT {}
