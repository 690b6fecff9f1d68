package io.quiesce.openvstorage.steps;

import io.quiesce.command.Reading;
import io.quiesce.command.Target;
import io.quiesce.openvstorage.VPoolProbe;
import io.quiesce.transcript.Origin;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** Names the files that vPool probes create, and finds the places where such files may remain. */
final class ProbeFiles {

    private ProbeFiles() {}

    /** Returns the part of the file names that is unique to the run. */
    static String run(String rootId) {
        String prefix = Origin.runPrefix(rootId);
        return prefix.substring(0, prefix.length() - 1);
    }

    /** Where files may be after these probes, as {@code node/vpool}; a probe that did not answer may have left some. */
    static List<String> left(Map<Target, Map<String, Reading<VPoolProbe.Outcome>>> probes) {
        List<String> places = new ArrayList<>();
        probes.forEach((target, vpools) -> vpools.forEach((vpool, reading) -> {
            boolean clean = reading.asOptional()
                    .filter(outcome -> outcome.left().isEmpty())
                    .isPresent();
            if (!clean) {
                places.add(target.node() + "/" + vpool);
            }
        }));
        return places;
    }
}
