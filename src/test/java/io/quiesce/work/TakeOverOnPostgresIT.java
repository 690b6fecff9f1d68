package io.quiesce.work;

import io.quiesce.OnPostgres;

@OnPostgres
final class TakeOverOnPostgresIT extends TakeOverIT {}
