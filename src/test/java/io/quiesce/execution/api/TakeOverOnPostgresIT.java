package io.quiesce.execution.api;

import io.quiesce.OnPostgres;
import org.junit.jupiter.api.Tag;

@OnPostgres
@Tag("matrix")
@Tag("ci")
final class TakeOverOnPostgresIT extends TakeOverIT {}
