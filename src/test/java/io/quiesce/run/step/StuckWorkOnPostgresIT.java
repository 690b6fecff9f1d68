package io.quiesce.run.step;

import io.quiesce.OnPostgres;
import io.quiesce.Part;
import org.junit.jupiter.api.Tag;

@OnPostgres
@Tag(Part.POSTGRESQL)
final class StuckWorkOnPostgresIT extends StuckWorkIT {}
