package io.quiesce.release;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import org.junit.jupiter.api.Test;

class ReleasedSettingsFileTest {

    /** After any change, dpkg interrupts the upgrade of everybody who has edited their settings, to ask which to keep. */
    @Test
    void theSettingsFileOfTheDebianPackageIsAsReleased() {
        assertThat(Path.of("src/deb/application.yml")).hasDigest("MD5", "8aa45cf6fd3bcbff627f127bdcd0b154");
    }
}
