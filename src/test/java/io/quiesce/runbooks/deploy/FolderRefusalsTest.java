package io.quiesce.runbooks.deploy;

import static org.assertj.core.api.Assertions.assertThat;

import io.quiesce.runbooks.folder.FolderRefusal;
import io.quiesce.support.OutputCapture;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.springframework.boot.test.system.CapturedOutput;

@ExtendWith(OutputCapture.class)
class FolderRefusalsTest {

    private static final FolderRefusal X =
            FolderRefusal.ofRunbook("x", Path.of("/runbooks"), List.of("It is bad.", "It is ugly."));
    private static final FolderRefusal Y = FolderRefusal.ofRunbook("y", Path.of("processes"), List.of("It is late."));

    private final FolderRefusals folderRefusals = new FolderRefusals();

    @Test
    void isToldOnceAsLongAsItStands(CapturedOutput log) {
        folderRefusals.replace(DeploymentSource.WATCHED, List.of(X));
        folderRefusals.replace(DeploymentSource.WATCHED, List.of(X));

        assertThat(log.getAll())
                .containsOnlyOnce("The runbook x in /runbooks is not deployed:")
                .contains("It is bad.", "It is ugly.");
    }

    @Test
    void isToldAgainWhenItComesBack(CapturedOutput log) {
        folderRefusals.replace(DeploymentSource.WATCHED, List.of(X));
        folderRefusals.replace(DeploymentSource.WATCHED, List.of());
        folderRefusals.replace(DeploymentSource.WATCHED, List.of(X));

        assertThat(log.getAll().split("The runbook x", -1)).hasSize(3);
    }

    @Test
    void keepsRefusalsOfShippedAndWatchedFilesApart() {
        folderRefusals.replace(DeploymentSource.WATCHED, List.of(X));
        folderRefusals.replace(DeploymentSource.SHIPPED, List.of(Y));
        assertThat(folderRefusals.current()).containsExactly(Y, X);

        folderRefusals.replace(DeploymentSource.WATCHED, List.of());
        assertThat(folderRefusals.current()).containsExactly(Y);
    }
}
