package io.quiesce.story.site;

import static org.assertj.core.api.Assertions.assertThat;

import io.quiesce.support.Part;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Keys of the inventory that are valid, but lack what they need on this server. */
@Tag(Part.STORIES)
class IdleKeysStoriesIT extends SiteStory {

    private String frontPageWith(String stack, String key) {
        saveInventory(inventory().replaceFirst("(?m)^( *)stack: %s$".formatted(stack), "$0\n$1" + key));
        return page("/");
    }

    @Test
    void aBatteryNeedsAShutdown() {
        assertThat(frontPageWith("tape", "battery: 20m")).contains("The key battery of", "no runbook tape-shutdown");
        assertThat(frontPageWith("ceph", "battery: 20m")).doesNotContain("has no effect");
    }

    @Test
    void aSilenceNeedsAnAlertmanager() {
        assertThat(frontPageWith("ceph", "silence: { host: '{{node}}' }"))
                .contains("The key silence of ceph has no effect", "quiesce.silences.url");
        assertThat(frontPageWith("ceph", "silence: none")).doesNotContain("has no effect");
    }
}
