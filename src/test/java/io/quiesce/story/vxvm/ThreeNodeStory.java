package io.quiesce.story.vxvm;

import io.quiesce.story.Story;
import io.quiesce.story.StoryRun;
import io.quiesce.story.scripted.ScriptedGroup;
import io.quiesce.story.scripted.ScriptedVcs;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** Stories of VCS on vb-1, vb-2 and vb-3, so that a group has a choice of targets. */
abstract class ThreeNodeStory extends Story<ScriptedVcs> {

    static final String LEFT = DatabaseGroupStory.LEFT;
    static final String BACK = DatabaseGroupStory.BACK;

    ThreeNodeStory() {
        super(clock -> new ScriptedVcs(clock, "vb-1", "vb-2", "vb-3"));
    }

    @Override
    public String inventory() {
        String applications = "      applications:\n        - { name: batch,";
        String third = """
                - name: vb-3
                  address: 127.0.0.1
                  port: 10190
                  roles: [member]
                  power: { redfish: { url: "https://127.0.0.1:10290", user: admin, password-file: no-password } }
        """;
        return super.inventory().replace(applications, third + applications);
    }

    /** Adds a failover group with the program NAMEd on the cluster file system /NAME. */
    ScriptedGroup addDatabase(String name) {
        return hosts.failoverGroup(name).mount("/" + name).program(name + "d", "/" + name + "/state");
    }

    StoryRun plan(String runbook, String node) {
        return start(runbook, Map.of("node", node, "drainLimit", "PT20S"));
    }

    void takeOut(String... nodes) {
        List.of(nodes).forEach(node -> plan("vxvm-clean-leave", node).approve().endsAt(LEFT));
    }

    /** Returns the last run. */
    StoryRun bringBack(String... nodes) {
        StoryRun run = null;
        for (String node : nodes) {
            run = plan("vxvm-rejoin", node).approve();
            run.endsWithoutLossAt(BACK);
        }
        return run;
    }

    List<String> changesOf(String... words) {
        return hosts.changes().stream()
                .filter(change -> Stream.of(words).anyMatch(change::contains))
                .toList();
    }
}
