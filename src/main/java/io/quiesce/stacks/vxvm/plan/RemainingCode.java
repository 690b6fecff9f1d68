package io.quiesce.stacks.vxvm.plan;

import io.quiesce.core.facts.FindingCode;
import io.quiesce.core.facts.FindingTemplate;
import java.util.List;

/** The findings about what remains of a cluster when a node goes. */
public enum RemainingCode implements FindingCode {
    OTHER_NODE_IS_OUT("This node is out of the cluster too, so fewer members remain."),
    GROUP_FAULTED("The service group is faulted on {node}, which stays in the cluster.", "node"),
    LAST_MIRROR(
            "The other members reach no current mirror of the volume, so it would fail without {nodes}."
                    + " Check its plexes with vxprint -ht.",
            "nodes"),
    MIRROR_GOES(
            "The mirror {plex} is on a disk that no other member reaches. It is detached until the node is back.",
            "plex"),
    MIRROR_NOT_CURRENT("The mirror {plex} is {state}, so the volume has one copy less.", "plex", "state");

    private final FindingTemplate template;

    RemainingCode(String sentence, String... names) {
        template = new FindingTemplate(sentence, List.of(names));
    }

    @Override
    public String prefix() {
        return "vxvm.remaining";
    }

    @Override
    public FindingTemplate template() {
        return template;
    }
}
