package io.quiesce.web.export;

import com.fasterxml.jackson.databind.JsonNode;
import io.quiesce.record.results.StepResult;
import io.quiesce.web.evidence.ListedCommand;
import io.quiesce.web.evidence.ListedDecision;
import io.quiesce.web.evidence.ListedNote;
import io.quiesce.web.history.RunFacts;
import java.util.List;
import java.util.Map;

/**
 * What one child of a series has done, in the record of the series. Its components are fields of the JSON file, and
 * mean the same as those of the series itself.
 *
 * @param turn the node, batch or cluster that it was for
 * @param planOnly whether it only made the plan of that turn
 */
public record ChildRecord(
        String turn,
        boolean planOnly,
        RunFacts run,
        List<ListedDecision> decisions,
        Map<Long, JsonNode> shown,
        List<ListedNote> notes,
        List<StepResult> results,
        Iterable<ListedCommand> commands) {}
