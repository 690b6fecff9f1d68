package io.quiesce.stacks.vxvm.plan;

import io.quiesce.core.facts.FindingCode;
import io.quiesce.core.facts.FindingTemplate;
import java.util.List;

/** The findings about the restart of a whole cluster. */
public enum RestartCode implements FindingCode {
    NO_SHUTDOWN(
            "No shutdown is on record, so Quiesce does not know what ran before. VCS starts the groups of its AutoStartLists, and the run names those that run nowhere."),
    GROUPS_STAY(
            "A failover group that VCS starts on another node stays there. It is moved back only if its node's applications or mounts need its file systems."),
    WAS_OUT(
            "The node was taken out by itself, and is switched on and joins now. Leave it out if the work on it is not finished."),
    RECOVERY("These volumes need a resynchronisation, which the run follows at its end: {volumes}.", "volumes");

    private final FindingTemplate template;

    RestartCode(String sentence, String... names) {
        template = new FindingTemplate(sentence, List.of(names));
    }

    @Override
    public String prefix() {
        return "vxvm.restart";
    }

    @Override
    public FindingTemplate template() {
        return template;
    }
}
