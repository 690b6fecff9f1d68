package io.quiesce.runs.control;

import io.quiesce.OnPostgres;

@OnPostgres
final class OldRunsOnPostgresIT extends OldRunsIT {}
