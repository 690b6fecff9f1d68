package io.quiesce.execution.api;

import io.quiesce.OnPostgres;

@OnPostgres
final class TakeOverOnPostgresIT extends TakeOverIT {}
