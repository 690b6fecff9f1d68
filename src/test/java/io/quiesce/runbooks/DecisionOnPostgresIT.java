package io.quiesce.runbooks;

import io.quiesce.OnPostgres;
import io.quiesce.Part;
import org.junit.jupiter.api.Tag;

@OnPostgres
@Tag(Part.POSTGRESQL)
final class DecisionOnPostgresIT extends DecisionIT {}
