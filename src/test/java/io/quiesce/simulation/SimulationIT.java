package io.quiesce.simulation;

import io.quiesce.support.Part;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The whole search. The options are described in docs/development/simulation.md. */
@Tag(Part.SIMULATION)
class SimulationIT extends Simulation {

    /** The seeds of each stack that belong to the whole search. */
    private static final int SEEDS = 15;

    /** How often the whole search draws two nodes for a {@link Sequence}, in each stack that has sequences. */
    private static final int SEQUENCES = 6;

    @Test
    void findsNoViolation(@TempDir Path own) {
        Pattern only = Pattern.compile(System.getProperty("simulation.only", ""));
        Path shared = Path.of(System.getProperty("simulation.shared", own.toString()));
        Search search =
                new Search(stage, played -> only.matcher(played.toString()).find(), shared);
        String replay = System.getProperty("simulation.replay", "");
        int moreSeeds = Integer.getInteger("simulation.seeds", 0);
        int onlySequences = Integer.getInteger("simulation.sequences", 0);
        List<Subject> subjects = subjects();

        if (!replay.isEmpty()) {
            Stream.of(replay.split(","))
                    .map(Case::parse)
                    .filter(search::claim)
                    .forEach(each -> System.out.println(search.play(each).story()));
        } else if (moreSeeds > 0) {
            int each = (moreSeeds + subjects.size() - 1) / subjects.size();
            subjects.forEach(
                    subject -> search.seeds(subject, Integer.getInteger("simulation.first-seed", SEEDS), each));
        } else if (onlySequences > 0) {
            subjects.forEach(subject -> search.sequences(subject, onlySequences));
        } else {
            subjects.forEach(search::everyMoment);
            subjects.forEach(search::everyShape);
            subjects.forEach(subject -> search.sequences(subject, SEQUENCES));
            subjects.forEach(subject -> search.seeds(subject, 0, SEEDS));
        }

        search.printCounts();
        search.assertClean();
        if (replay.isEmpty()
                && moreSeeds == 0
                && onlySequences == 0
                && only.pattern().isEmpty()
                && subjects.size() == Subject.values().length) {
            search.assertEachHazardOccurredAlone();
        }
    }

    private static List<Subject> subjects() {
        String names = System.getProperty("simulation.stack", "");
        return names.isEmpty()
                ? List.of(Subject.values())
                : Stream.of(names.split(",")).map(Subject::named).toList();
    }
}
