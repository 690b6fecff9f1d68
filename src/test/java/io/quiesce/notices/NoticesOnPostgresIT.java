package io.quiesce.notices;

import io.quiesce.OnPostgres;
import org.junit.jupiter.api.Tag;

@Tag("matrix")
@OnPostgres
final class NoticesOnPostgresIT extends NoticesIT {}
