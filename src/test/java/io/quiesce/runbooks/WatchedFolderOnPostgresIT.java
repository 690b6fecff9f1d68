package io.quiesce.runbooks;

import io.quiesce.OnPostgres;
import org.junit.jupiter.api.Tag;

@Tag("matrix")
@OnPostgres
final class WatchedFolderOnPostgresIT extends WatchedFolderIT {}
