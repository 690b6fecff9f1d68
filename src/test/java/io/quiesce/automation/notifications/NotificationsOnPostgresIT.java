package io.quiesce.automation.notifications;

import io.quiesce.support.OnPostgres;
import io.quiesce.support.Part;
import org.junit.jupiter.api.Tag;

@OnPostgres
@Tag(Part.POSTGRESQL)
final class NotificationsOnPostgresIT extends NotificationsIT {}
