package io.quiesce.execution;

import io.quiesce.OnPostgres;
import org.junit.jupiter.api.Tag;

@Tag("matrix")
@OnPostgres
final class StepsInFlightOnPostgresIT extends StepsInFlightIT {}
