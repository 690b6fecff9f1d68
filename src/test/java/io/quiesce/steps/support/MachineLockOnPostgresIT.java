package io.quiesce.steps.support;

import io.quiesce.OnPostgres;
import org.junit.jupiter.api.Tag;

@Tag("matrix")
@OnPostgres
final class MachineLockOnPostgresIT extends MachineLockIT {}
