package io.quiesce.simulation;

import io.quiesce.Part;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The whole search. The options are described in docs/development/simulation.md. */
@Tag(Part.SIMULATION)
class SimulationIT extends Simulation {

    /** The seeds of each stack that belong to the whole search. */
    private static final int SEEDS = 15;

    @Test
    void findsNoViolation() {
        Pattern only = Pattern.compile(System.getProperty("simulation.only", ""));
        Search search =
                new Search(stage, played -> only.matcher(played.toString()).find());
        String replay = System.getProperty("simulation.replay", "");
        int moreSeeds = Integer.getInteger("simulation.seeds", 0);
        List<Subject> all = subjects();
        int jvms = Integer.getInteger("simulation.jvms", 1);
        List<Subject> subjects = all.stream()
                .filter(subject -> all.indexOf(subject) % jvms == share())
                .toList();
        if (subjects.isEmpty() || (share() > 0 && !replay.isEmpty())) {
            return;
        }

        if (!replay.isEmpty()) {
            Stream.of(replay.split(","))
                    .forEach(text ->
                            System.out.println(search.play(Case.parse(text)).story()));
        } else if (moreSeeds > 0) {
            int each = (moreSeeds + all.size() - 1) / all.size();
            subjects.forEach(
                    subject -> search.seeds(subject, Integer.getInteger("simulation.first-seed", SEEDS), each));
        } else {
            subjects.forEach(search::everyMoment);
            subjects.forEach(subject -> search.seeds(subject, 0, SEEDS));
        }

        search.assertClean();
    }

    /** Which of the JVMs this is. */
    int share() {
        return 0;
    }

    private static List<Subject> subjects() {
        String names = System.getProperty("simulation.stack", "");
        return names.isEmpty()
                ? List.of(Subject.values())
                : Stream.of(names.split(",")).map(Subject::named).toList();
    }
}
