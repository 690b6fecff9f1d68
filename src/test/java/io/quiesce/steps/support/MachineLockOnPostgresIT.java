package io.quiesce.steps.support;

import io.quiesce.support.OnPostgres;
import io.quiesce.support.Part;
import org.junit.jupiter.api.Tag;

@OnPostgres
@Tag(Part.POSTGRESQL)
final class MachineLockOnPostgresIT extends MachineLockIT {}
