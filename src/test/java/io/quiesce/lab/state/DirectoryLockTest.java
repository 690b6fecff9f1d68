package io.quiesce.lab.state;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quiesce.lab.Lab;
import io.quiesce.lab.LabOptions;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class DirectoryLockTest {

    @Test
    void keepsASecondLabOutUntilTheFirstIsClosed(@TempDir Path directory) {
        DirectoryLock first = DirectoryLock.take(directory);

        assertThatThrownBy(() -> DirectoryLock.take(directory))
                .isInstanceOf(LabException.class)
                .hasMessageContaining("another lab uses the directory " + directory);

        first.close();
        try (DirectoryLock second = DirectoryLock.take(directory)) {
            assertThat(second).isNotNull();
        }
    }

    @Test
    void aLabThatFailsToStartGivesItsDirectoryBack(@TempDir Path directory) {
        assertThatThrownBy(() -> Lab.start(directory, LabOptions.defaults(), "no-such-folder"))
                .hasMessageContaining("the lab's programs are missing");

        try (DirectoryLock next = DirectoryLock.take(directory)) {
            assertThat(next).isNotNull();
        }
    }
}
