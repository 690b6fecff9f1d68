package io.quiesce.runbooks.refusals;

import io.quiesce.OnPostgres;
import io.quiesce.Part;
import org.junit.jupiter.api.Tag;

@OnPostgres
@Tag(Part.POSTGRESQL)
final class LateAnswerOnPostgresIT extends LateAnswerIT {}
