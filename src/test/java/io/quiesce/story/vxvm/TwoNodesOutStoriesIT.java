package io.quiesce.story.vxvm;

import static io.quiesce.story.scripted.ScriptedVcs.DATABASE;
import static org.assertj.core.api.Assertions.assertThat;

import io.quiesce.stacks.vxvm.vcs.VcsCode;
import io.quiesce.story.StoryRun;
import io.quiesce.story.scripted.Dependency;
import io.quiesce.support.Part;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** vb-2 leaves, and then vb-1, which has taken over its groups. Only vb-3 stays. */
@Tag(Part.STORIES)
class TwoNodesOutStoriesIT extends ThreeNodeStory {

    @ParameterizedTest
    @CsvSource({"vb-1, vb-2", "vb-2, vb-1"})
    void theNodesReturnInEitherOrder(String first, String second) {
        takeOut("vb-2", "vb-1");

        bringBack(first, second);

        assertThat(hosts.nodes()).allMatch(hosts::isMember);
    }

    @ParameterizedTest
    @CsvSource({"vb-1, vb-2", "vb-2, vb-1"})
    void eachGroupGoesStraightHome(String first, String second) {
        addDatabase("sales").onlineOn("vb-2");
        takeOut("vb-2", "vb-1");

        StoryRun last = bringBack(first, second);

        assertThat(changesOf("switch oradb"))
                .containsExactly("switch oradb vb-1", "switch oradb vb-3", "switch oradb vb-2");
        assertThat(changesOf("online sales"))
                .containsExactly("online sales vb-1", "online sales vb-3", "online sales vb-2");
        assertThat(last.openChanges()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"vb-1, vb-2", "vb-2, vb-1"})
    void linkedGroupsOfBothNodesEndAtHome(String first, String second) {
        hosts.failoverGroup("dns").program("named").onlineOn("vb-1");
        hosts.failoverGroup("shop")
                .program("shopd")
                .requires("dns", Dependency.ONLINE_GLOBAL_FIRM)
                .onlineOn("vb-2");
        hosts.failoverGroup("web")
                .program("httpd")
                .requires(DATABASE, Dependency.ONLINE_GLOBAL_FIRM)
                .onlineOn("vb-1");
        takeOut("vb-2", "vb-1");

        StoryRun last = bringBack(first, second);

        assertThat(hosts.groupsOn("vb-1")).contains("dns", "web");
        assertThat(hosts.groupsOn("vb-2")).contains("shop", DATABASE);
        assertThat(hosts.refusals()).isEmpty();
        assertThat(last.openChanges()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"vb-1, vb-2", "vb-2, vb-1"})
    void aGroupThatTheLastMemberCannotRunStartsWithTheFirstReturnAndEndsAtHome(String first, String second) {
        hosts.group(DATABASE).systems("vb-1", "vb-2");
        takeOut("vb-2", "vb-1");

        bringBack(first);
        assertThat(hosts.nodesOf(DATABASE)).containsExactly(first);
        StoryRun last = bringBack(second);

        assertThat(hosts.nodesOf(DATABASE)).containsExactly("vb-2");
        assertThat(last.openChanges()).isEmpty();
    }

    @Test
    void onlyItsOwnNodeMissesAGroupThatHasMovedTwice() {
        takeOut("vb-2");
        StoryRun run = plan("vxvm-clean-leave", "vb-1");

        run.findings().assertHas(VcsCode.BELONGS_ELSEWHERE, "vb-2");
        run.approve().endsAt(LEFT);

        assertThat(jdbc.sql("select node || ': ' || phrase from open_change where name = 'oradb' and closed_at is null")
                        .query(String.class)
                        .list())
                .containsExactly("vb-2: the service group oradb is switched to vb-3");
    }

    @Test
    void aRebootDoesNotFetchBackTheGroupOfANodeThatIsOut() {
        takeOut("vb-2");

        start("vxvm-reboot-node", Map.of("node", "vb-1")).approve().endsAt(BACK);
        bringBack("vb-2");

        assertThat(changesOf("switch oradb"))
                .containsExactly("switch oradb vb-1", "switch oradb vb-3", "switch oradb vb-2");
    }

    @Test
    void theCfsPrimaryReturnsOnlyToTheNodeThatHadItFirst() {
        takeOut("vb-1", "vb-2");

        bringBack("vb-1", "vb-2");

        assertThat(changesOf("primary")).containsExactly("primary vb-2", "primary vb-3", "primary vb-1");
    }
}
