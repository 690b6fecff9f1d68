package io.quiesce.story.site;

import static org.assertj.core.api.Assertions.assertThat;

import io.quiesce.core.api.SupportBundle;
import io.quiesce.core.api.SupportBundle.BundledRun;
import io.quiesce.core.basics.Json;
import io.quiesce.stacks.Replay;
import io.quiesce.story.StoryRun;
import io.quiesce.support.Part;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag(Part.STORIES)
class SiteBundleIT extends SiteStory {

    @Test
    void holdsEveryClusterWithoutItsNamesAndReplaysOnlyTheOddLineAsAFailure() {
        hosts.ovs.rewriteOutput("ovs-m1", "/dev/sda1.*", "teatime");
        StoryRun site = start(SHUTDOWN).approve();
        site.endsAt(OFF);

        SupportBundle bundle = Json.read("the bundle", site.page("support-bundle.json"), SupportBundle.class);

        assertThat(bundle.runs()).extracting(BundledRun::stack).contains("hosts", "ceph", "open-vstorage");
        assertThat(Json.write(bundle).split("\\\\n|\""))
                .filteredOn(text -> text.matches("(?i).*\\b(campus|db-\\d|ce-\\d|ovs-[meb]\\d|web01|ledger)\\b.*"))
                .isEmpty();
        assertThat(Replay.refusals(bundle)).isNotEmpty().allMatch(line -> line.contains("teatime"));
    }
}
