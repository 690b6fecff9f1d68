package io.quiesce.vxvm.steps;

import io.quiesce.transcript.NeededRuns;
import java.util.Set;
import org.springframework.stereotype.Component;

/** Protects each node's last leave or rejoin from deletion, because the next rejoin reads that run's record. */
@Component
final class RunsForRejoin implements NeededRuns {

    private final LeaveRecords records;

    RunsForRejoin(LeaveRecords records) {
        this.records = records;
    }

    @Override
    public Set<String> now() {
        return records.lastOfEachNode();
    }
}
