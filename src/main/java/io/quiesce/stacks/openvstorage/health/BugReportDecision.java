package io.quiesce.stacks.openvstorage.health;

import io.quiesce.record.mask.Mask;
import io.quiesce.record.mask.Secrets;
import java.time.Instant;

/** A person's decision and its reason. */
public record BugReportDecision(Instant at, String person, String choice, String why) {

    public BugReportDecision {
        why = Secrets.redact(why);
    }

    BugReportDecision masked(Mask mask) {
        return new BugReportDecision(at, mask.person(person), choice, mask.apply(why));
    }
}
