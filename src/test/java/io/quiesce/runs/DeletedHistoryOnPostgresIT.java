package io.quiesce.runs;

import io.quiesce.OnPostgres;

@OnPostgres
final class DeletedHistoryOnPostgresIT extends DeletedHistoryIT {}
