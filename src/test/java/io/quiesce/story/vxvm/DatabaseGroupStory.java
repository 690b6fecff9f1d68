package io.quiesce.story.vxvm;

import io.quiesce.story.Story;
import io.quiesce.story.StoryRun;
import io.quiesce.story.scripted.ScriptedGroup;
import io.quiesce.story.scripted.ScriptedVcs;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** vb-2 runs the failover group sales, which has both the program salesd and the mount /sales. */
abstract class DatabaseGroupStory extends Story<ScriptedVcs> {

    static final String LONG_DRAIN = "Task_DecideLongDrain";
    static final String BUSY_MOUNTS = "Task_DecideBusyMounts";
    static final String LEFT = "End_NodeHasLeftCleanly";
    static final String BACK = "End_NodeIsBack";

    DatabaseGroupStory() {
        super(ScriptedVcs::new);
    }

    ScriptedGroup addSales() {
        return hosts.failoverGroup("sales")
                .mount("/sales")
                .program("salesd", "/sales/orders")
                .link("salesd", "sales_mnt_res")
                .onlineOn("vb-2");
    }

    /** The agent does not name its process, so no holder is known to be foreign while it runs. */
    ScriptedGroup addSalesWithUnknownProgram() {
        return hosts.failoverGroup("sales")
                .mount("/sales")
                .program("salesd", "Sybase", "dataserver", "sybase", "/sales/orders")
                .link("salesd", "sales_mnt_res")
                .onlineOn("vb-2");
    }

    StoryRun leave() {
        return start("vxvm-clean-leave", Map.of("node", "vb-2", "drainLimit", "PT20S"));
    }

    StoryRun rejoin() {
        return start("vxvm-rejoin", Map.of("node", "vb-2", "drainLimit", "PT20S"));
    }

    /** Starts the rejoin, which the page of the ended run must offer. */
    StoryRun offeredRejoin(StoryRun ended) {
        ended.until(
                "the offer of a rejoin",
                () -> ended.page("live").at("/cluster/button/runbook").asText().equals("vxvm-rejoin"));
        return rejoin();
    }

    List<String> changesOf(String... words) {
        return hosts.changes().stream()
                .filter(change -> Stream.of(words).anyMatch(change::contains))
                .toList();
    }
}
