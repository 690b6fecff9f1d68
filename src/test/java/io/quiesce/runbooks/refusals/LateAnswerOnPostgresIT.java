package io.quiesce.runbooks.refusals;

import io.quiesce.OnPostgres;
import org.junit.jupiter.api.Tag;

@Tag("matrix")
@OnPostgres
final class LateAnswerOnPostgresIT extends LateAnswerIT {}
