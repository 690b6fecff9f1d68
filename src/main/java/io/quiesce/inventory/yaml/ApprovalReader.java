package io.quiesce.inventory.yaml;

import io.quiesce.inventory.ApprovalKeys;
import io.quiesce.inventory.ClusterRight;
import io.quiesce.inventory.Names;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Reads the {@code approval} keys of clusters and sites. A key without a value is a fault, so no rule is lost unseen. */
final class ApprovalReader {

    private static final String GROUPS = "a list of at least one group, such as [storage]";

    private final Map<String, ApprovalKeys> byName = new HashMap<>();

    void read(String name, Fields owner) {
        owner.requireIfPresent("approval", "a map with second-person, start, answer or abort")
                .map(at -> at.fields("second-person", "start", "answer", "abort"))
                .ifPresent(fields -> byName.put(name, keys(fields)));
    }

    Map<String, ApprovalKeys> all() {
        return byName;
    }

    private static ApprovalKeys keys(Fields fields) {
        Map<ClusterRight, List<String>> groups = new HashMap<>();
        for (ClusterRight right : ClusterRight.values()) {
            fields.requireIfPresent(right.key(), GROUPS).ifPresent(at -> groups.put(right, groups(at)));
        }
        return new ApprovalKeys(
                fields.requireIfPresent("second-person", "true or false").flatMap(YamlValue::flag), groups);
    }

    private static List<String> groups(YamlValue at) {
        return at.oneOrMore(GROUPS).stream()
                .flatMap(item -> item.text(ApprovalKeys.EXPECTED_GROUP, Names::isName).stream())
                .distinct()
                .toList();
    }
}
