package io.quiesce.runs.control;

import io.quiesce.OnPostgres;
import io.quiesce.Part;
import org.junit.jupiter.api.Tag;

@OnPostgres
@Tag(Part.POSTGRESQL)
final class OldRunsOnPostgresIT extends OldRunsIT {}
