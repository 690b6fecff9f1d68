package io.quiesce.notifications.channels;

import io.quiesce.OnPostgres;
import org.junit.jupiter.api.Tag;

@Tag("matrix")
@OnPostgres
final class NoticesOnPostgresIT extends NoticesIT {}
