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
    @EnumSource(Door.class)
    void anUnchangedFolderIsNotDeployedAgain(Door door) {
        assertThat(DeploymentNeed.of(door, NOW, Optional.of(NOW), Active.THIS_DOOR))
                .isEqualTo(DeploymentNeed.LEAVE);
        assertThat(DeploymentNeed.of(door, NOW, Optional.of(NOW), Active.ANOTHER))
                .isEqualTo(DeploymentNeed.LEAVE);
    }

    @ParameterizedTest
    @EnumSource(Door.class)
    void aChangedFolderTakesEffectAlsoOverWhatSomebodyElseDeployed(Door door) {
        Optional<Digests> before = Optional.of(new Digests("other files", "content"));

        assertThat(DeploymentNeed.of(door, NOW, before, Active.THIS_DOOR)).isEqualTo(DeploymentNeed.DEPLOY);
        assertThat(DeploymentNeed.of(door, NOW, before, Active.ANOTHER)).isEqualTo(DeploymentNeed.DEPLOY);
    }

    @ParameterizedTest
    @EnumSource(Door.class)
    void aChangedInventoryRedeploysOnlyVersionsFromTheSameSource(Door door) {
        Optional<Digests> before = Optional.of(new Digests("files", "content with other lists"));

        assertThat(DeploymentNeed.of(door, NOW, before, Active.THIS_DOOR)).isEqualTo(DeploymentNeed.DEPLOY);
        assertThat(DeploymentNeed.of(door, NOW, before, Active.ANOTHER)).isEqualTo(DeploymentNeed.LEAVE);
    }

    @ParameterizedTest
    @EnumSource(Door.class)
    void aRunbookWithoutAnActiveVersionIsDeployedAgain(Door door) {
        assertThat(DeploymentNeed.of(door, NOW, Optional.of(NOW), Active.NONE)).isEqualTo(DeploymentNeed.DEPLOY);
    }

    @ParameterizedTest
    @EnumSource(Active.class)
    void aNewRunbookInTheWatchedFolderIsAlwaysDeployed(Active active) {
        assertThat(DeploymentNeed.of(Door.WATCHED, NOW, Optional.empty(), active))
                .isEqualTo(DeploymentNeed.DEPLOY);
    }

    @ParameterizedTest
    @EnumSource(Active.class)
    void whatAnEarlierReleaseDeployedOnItsStartIsNotDeployedTwice(Active active) {
        assertThat(DeploymentNeed.of(Door.SHIPPED, NOW, Optional.empty(), active))
                .isEqualTo(DeploymentNeed.DEPLOY_UNLESS_SAME);
    }

    @Test
    void aDigestIsOfNamesAndContentsInWhateverOrder() {
        String digest = Digests.of(Map.of("a.bpmn", "x", "b.form", "y"));

        assertThat(Digests.of(Map.of("b.form", "y", "a.bpmn", "x"))).isEqualTo(digest);
        assertThat(Digests.of(Map.of("b.form", "x", "a.bpmn", "y"))).isNotEqualTo(digest);
        assertThat(Digests.of(Map.of("a.bpmn", "x"))).isNotEqualTo(digest);
    }
}
