package io.quiesce.run.lock;

import io.quiesce.inventory.ApprovalKeys;
import io.quiesce.inventory.ClusterRight;
import io.quiesce.inventory.Names;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;

/** The approval rules of each cluster that does not override them. An empty list leaves the right to the roles. */
@ConfigurationProperties("quiesce.approval")
record ApprovalSettings(
        boolean secondPerson,
        @DefaultValue List<String> start,
        @DefaultValue List<String> answer,
        @DefaultValue List<String> abort) {

    ApprovalSettings {
        start = checked(ClusterRight.START, start);
        answer = checked(ClusterRight.ANSWER, answer);
        abort = checked(ClusterRight.ABORT, abort);
    }

    private static List<String> checked(ClusterRight right, List<String> groups) {
        for (String group : groups) {
            if (!Names.isName(group)) {
                throw new IllegalArgumentException("quiesce.approval.%s has '%s', expected %s"
                        .formatted(right.key(), group, ApprovalKeys.EXPECTED_GROUP));
            }
        }
        return List.copyOf(groups);
    }

    ApprovalKeys keys() {
        Map<ClusterRight, List<String>> groups = new HashMap<>(
                Map.of(ClusterRight.START, start, ClusterRight.ANSWER, answer, ClusterRight.ABORT, abort));
        groups.values().removeIf(List::isEmpty);
        return new ApprovalKeys(Optional.of(secondPerson), groups);
    }
}
