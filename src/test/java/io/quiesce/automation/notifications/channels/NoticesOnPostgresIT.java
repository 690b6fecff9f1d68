package io.quiesce.automation.notifications.channels;

import io.quiesce.OnPostgres;
import io.quiesce.Part;
import org.junit.jupiter.api.Tag;

@OnPostgres
@Tag(Part.POSTGRESQL)
final class NoticesOnPostgresIT extends NoticesIT {}
