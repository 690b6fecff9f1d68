package io.quiesce.runbooks.deploy;

import io.quiesce.OnPostgres;
import io.quiesce.Part;
import org.junit.jupiter.api.Tag;

@OnPostgres
@Tag(Part.POSTGRESQL)
final class WatchedFolderOnPostgresIT extends WatchedFolderIT {}
