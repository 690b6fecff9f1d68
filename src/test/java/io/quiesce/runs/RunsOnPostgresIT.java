package io.quiesce.runs;

import io.quiesce.OnPostgres;

@OnPostgres
final class RunsOnPostgresIT extends RunsIT {}
