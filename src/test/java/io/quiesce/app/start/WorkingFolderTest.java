package io.quiesce.app.start;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class WorkingFolderTest {

    @Test
    void aNameOutsideTheLocaleIsRefusedWithTheRemedy() {
        // what Java makes of an umlaut under LC_ALL=C
        assertThat(WorkingFolder.fault("/srv/b\uFFFD\uFFFDro", US_ASCII))
                .hasValueSatisfying(fault -> assertThat(fault).contains("/srv/b", "US-ASCII", "LC_ALL=C.UTF-8"));
    }

    @Test
    void aNameWithinTheLocaleIsFine() {
        assertThat(WorkingFolder.fault("/srv/büro", UTF_8)).isEmpty();
        assertThat(WorkingFolder.fault("/srv/office 2", US_ASCII)).isEmpty();
    }
}
