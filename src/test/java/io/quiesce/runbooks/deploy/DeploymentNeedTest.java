package io.quiesce.runbooks.deploy;

import static org.assertj.core.api.Assertions.assertThat;

import io.quiesce.runbooks.deploy.DeploymentNeed.Active;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class DeploymentNeedTest {

    private static final Digests NOW = new Digests("files", "content");

    @ParameterizedTest
    @EnumSource(DeploymentSource.class)
    void anUnchangedFolderIsNotDeployedAgain(DeploymentSource deploymentSource) {
        assertThat(DeploymentNeed.of(deploymentSource, NOW, Optional.of(NOW), Active.THIS_DOOR))
                .isEqualTo(DeploymentNeed.LEAVE);
        assertThat(DeploymentNeed.of(deploymentSource, NOW, Optional.of(NOW), Active.ANOTHER))
                .isEqualTo(DeploymentNeed.LEAVE);
    }

    @ParameterizedTest
    @EnumSource(DeploymentSource.class)
    void aChangedFolderTakesEffectAlsoOverWhatSomebodyElseDeployed(DeploymentSource deploymentSource) {
        Optional<Digests> before = Optional.of(new Digests("other files", "content"));

        assertThat(DeploymentNeed.of(deploymentSource, NOW, before, Active.THIS_DOOR))
                .isEqualTo(DeploymentNeed.DEPLOY);
        assertThat(DeploymentNeed.of(deploymentSource, NOW, before, Active.ANOTHER))
                .isEqualTo(DeploymentNeed.DEPLOY);
    }

    @ParameterizedTest
    @EnumSource(DeploymentSource.class)
    void aChangedInventoryRedeploysOnlyVersionsFromTheSameSource(DeploymentSource deploymentSource) {
        Optional<Digests> before = Optional.of(new Digests("files", "content with other lists"));

        assertThat(DeploymentNeed.of(deploymentSource, NOW, before, Active.THIS_DOOR))
                .isEqualTo(DeploymentNeed.DEPLOY);
        assertThat(DeploymentNeed.of(deploymentSource, NOW, before, Active.ANOTHER))
                .isEqualTo(DeploymentNeed.LEAVE);
    }

    @ParameterizedTest
    @EnumSource(DeploymentSource.class)
    void aRunbookWithoutAnActiveVersionIsDeployedAgain(DeploymentSource deploymentSource) {
        assertThat(DeploymentNeed.of(deploymentSource, NOW, Optional.of(NOW), Active.NONE))
                .isEqualTo(DeploymentNeed.DEPLOY);
    }

    @ParameterizedTest
    @EnumSource(Active.class)
    void aNewRunbookInTheWatchedFolderIsAlwaysDeployed(Active active) {
        assertThat(DeploymentNeed.of(DeploymentSource.WATCHED, NOW, Optional.empty(), active))
                .isEqualTo(DeploymentNeed.DEPLOY);
    }

    @ParameterizedTest
    @EnumSource(Active.class)
    void whatAnEarlierReleaseDeployedOnItsStartIsNotDeployedTwice(Active active) {
        assertThat(DeploymentNeed.of(DeploymentSource.SHIPPED, NOW, Optional.empty(), active))
                .isEqualTo(DeploymentNeed.DEPLOY_UNLESS_SAME);
    }

    @Test
    void aDigestIsOfNamesAndContentsInWhateverOrder() {
        String digest = Digests.digestFiles(Map.of("a.bpmn", "x", "b.form", "y"));

        assertThat(Digests.digestFiles(Map.of("b.form", "y", "a.bpmn", "x"))).isEqualTo(digest);
        assertThat(Digests.digestFiles(Map.of("b.form", "x", "a.bpmn", "y"))).isNotEqualTo(digest);
        assertThat(Digests.digestFiles(Map.of("a.bpmn", "x"))).isNotEqualTo(digest);
    }
}
