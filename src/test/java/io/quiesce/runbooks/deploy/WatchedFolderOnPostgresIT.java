package io.quiesce.runbooks.deploy;

import io.quiesce.OnPostgres;
import org.junit.jupiter.api.Tag;

@Tag("matrix")
@OnPostgres
final class WatchedFolderOnPostgresIT extends WatchedFolderIT {}
