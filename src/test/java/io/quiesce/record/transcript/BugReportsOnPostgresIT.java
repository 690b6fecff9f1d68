package io.quiesce.record.transcript;

import io.quiesce.support.OnPostgres;
import io.quiesce.support.Part;
import org.junit.jupiter.api.Tag;

@OnPostgres
@Tag(Part.POSTGRESQL)
final class BugReportsOnPostgresIT extends BugReportsIT {}
