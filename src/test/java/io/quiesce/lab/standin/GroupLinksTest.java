package io.quiesce.lab.standin;

import static org.assertj.core.api.Assertions.assertThat;

import io.quiesce.lab.standin.SimulatedCluster.Answer;
import io.quiesce.support.Part;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The lab's VCS obeys dependencies, system lists and start times. */
@Tag(Part.LAB)
class GroupLinksTest {

    @TempDir
    static Path directory;

    private final SimulatedCluster lab = SimulatedCluster.vxLabFailover(directory.resolve("lab"));

    /** The parent billing runs on vf-2. Its child books runs beside it under an online local link, else on vf-1. */
    @ParameterizedTest
    @CsvSource(textBlock = """
                    online local soft,  -offline books -sys vf-2,   true
                    online local soft,  -switch books -to vf-3,     false
                    online local soft,  -switch billing -to vf-3,   false
                    online local firm,  -offline books -sys vf-2,   false
                    online local hard,  -offline books -sys vf-2,   false
                    online local hard,  -offline billing -sys vf-2, true
                    online global soft, -switch books -to vf-2,     true
                    online global firm, -switch books -to vf-3,     false
                    online global firm, -offline books -sys vf-1,   false
                    online global firm, -switch billing -to vf-1,   true
                    online remote soft, -switch books -to vf-3,     true
                    online remote soft, -switch books -to vf-2,     false
                    online remote firm, -switch books -to vf-3,     false
                    online remote firm, -switch billing -to vf-1,   false
                    online remote firm, -switch billing -to vf-3,   true
                    offline local,      -switch billing -to vf-1,   false
                    offline local,      -switch books -to vf-2,     false
                    offline local,      -switch books -to vf-3,     true
                    """)
    void acceptsOnlyWhatTheLinkAllows(String link, String request, boolean accepted) {
        String definition = lab.text("cluster.json").replace("online remote soft", link);
        if (link.startsWith("online local")) {
            definition = definition.replace("\"onlineOn\": \"vf-1\"", "\"onlineOn\": \"vf-2\"");
        }
        SimulatedCluster.write(directory.resolve("linked.json"), definition);
        lab.seed(directory.resolve("linked.json"));

        Answer answer = lab.on("vf-1", "hagrp " + request);

        assertThat(answer.code()).isEqualTo(accepted ? 0 : 1);
        assertThat(answer.err()).matches(accepted ? "" : "VCS WARNING .*dependency.*\n");
    }

    @Test
    void aGroupExistsOnlyOnItsSystemList() {
        assertThat(lab.output("vf-3", "hagrp -state shop; hagrp -display shop; hares -display shop_app"))
                .contains("vf-1 0 vf-2 1")
                .doesNotContain("vf-3");
        assertThat(lab.on("vf-3", "hagrp -switch shop -to vf-3").err()).contains("not in the SystemList");
    }

    @Test
    void aSlowGroupRunsNowhereUntilItHasStarted() {
        lab.on("vf-1", "hagrp -switch billing -any");
        lab.letPass(10);

        assertThat(lab.output("vf-1", "hagrp -state billing -sys vf-2; hagrp -state billing -sys vf-3"))
                .isEqualTo("OFFLINE\nOFFLINE|STARTING\n");
        assertThat(lab.on("vf-1", "hagrp -online billing -sys vf-2").err()).contains("on system vf-3");

        lab.letPass(10);
        assertThat(lab.effects("vf-3")).containsExactly("group online billing");
    }

    @Test
    void aParentCannotStartBeforeItsChildHas() {
        lab.on("vf-1", "hagrp -offline -propagate stock -sys vf-2");
        lab.letPass(5);
        lab.on("vf-1", "hagrp -online stock -sys vf-2");

        assertThat(lab.on("vf-1", "hagrp -online shop -sys vf-1").err()).contains("dependency on group stock");
        lab.letPass(31);
        assertThat(lab.exitCode("vf-1", "hagrp -online shop -sys vf-1")).isZero();
    }

    @Test
    void theGroupsOfALostNodeFailOverByPriorityWithChildrenFirst() {
        assertThat(lab.output("vf-3", "cat /proc/mounts")).doesNotContain("/stock");

        lab.power("vf-2", "{\"power\": \"off\"}");
        lab.letPass(60);

        assertThat(lab.effects("vf-3"))
                .containsExactly(
                        "mounted /stock", "group online stock_mnt", "group online billing", "group online stock");
    }

    @Test
    void takesOneResourceOfflineUnlessAnotherNeedsIt() {
        assertThat(lab.on("vf-3", "hares -offline cvm_clus -sys vf-3").err()).contains("vxfsckd depends on it");

        lab.on("vf-3", "hares -offline vxfsckd -sys vf-3");
        lab.letPass(3);

        assertThat(lab.effects("vf-3")).containsExactly("resource offline vxfsckd");
        assertThat(lab.output("vf-3", "hagrp -state cvm -sys vf-3")).isEqualTo("PARTIAL\n");
    }
}
