package io.quiesce.scenario.engines;

import io.quiesce.scenario.crash.CrashScenario.Store;
import io.quiesce.support.Part;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Tag;

/** Each format opens just as well after {@code quiesce database copy}. */
@Tag(Part.UPGRADE)
class CopiedReleasesIT {

    @Nested
    class Format1 extends UpgradeIT {
        @Override
        Store store() {
            return Store.POSTGRESQL;
        }
    }

    @Nested
    class Format2 extends UpgradeFromFormat2IT {
        @Override
        Store store() {
            return Store.POSTGRESQL;
        }
    }

    @Nested
    class Format3 extends UpgradeFromFormat3IT {
        @Override
        Store store() {
            return Store.POSTGRESQL;
        }
    }

    @Nested
    class Format4 extends UpgradeFromFormat4IT {
        @Override
        Store store() {
            return Store.POSTGRESQL;
        }
    }

    @Nested
    class Format5 extends UpgradeFromFormat5IT {
        @Override
        Store store() {
            return Store.POSTGRESQL;
        }
    }

    @Nested
    class Format6 extends UpgradeFromFormat6IT {
        @Override
        Store store() {
            return Store.POSTGRESQL;
        }
    }

    @Nested
    class Format7 extends UpgradeFromFormat7IT {
        @Override
        Store store() {
            return Store.POSTGRESQL;
        }
    }
}
