package io.quiesce.record.transcript;

import io.quiesce.OnPostgres;
import io.quiesce.Part;
import org.junit.jupiter.api.Tag;

@OnPostgres
@Tag(Part.POSTGRESQL)
final class BugReportsOnPostgresIT extends BugReportsIT {}
