package io.quiesce.run.execution;

import io.quiesce.OnPostgres;
import io.quiesce.Part;
import org.junit.jupiter.api.Tag;

@OnPostgres
@Tag(Part.POSTGRESQL)
final class StepsInFlightOnPostgresIT extends StepsInFlightIT {}
