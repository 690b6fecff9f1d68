package io.quiesce.lab.standin;

import io.quiesce.lab.standin.SimulatedCluster.Answer;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.assertj.core.api.SoftAssertions;

/** Commands that were typed on real hosts one after the other, each with its host, output and exit code. */
final class RecordedSession {

    private static final Pattern BLOCK =
            Pattern.compile("^\\S+ \\[(\\S+)] \\$ (.*)\\n((?:.*\\n)*?)-> exit (\\d+), .*$", Pattern.MULTILINE);

    private RecordedSession() {}

    /**
     * Replays the commands on a simulated cluster and asserts the same answers.
     *
     * @param hosts the simulated host that plays each real one
     * @return the number of commands
     */
    static int repeat(SimulatedCluster lab, String resource, Map<String, String> hosts) {
        String text;
        try {
            text = Files.readString(SimulatedCluster.resource(resource));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        for (Map.Entry<String, String> host : hosts.entrySet()) {
            text = text.replace(host.getKey(), host.getValue());
        }
        SoftAssertions all = new SoftAssertions();
        Matcher block = BLOCK.matcher(text);
        int blocks = 0;
        while (block.find()) {
            blocks++;
            all.assertThat(lab.on(block.group(1), block.group(2)))
                    .as(block.group(2))
                    .isEqualTo(new Answer(
                            Integer.parseInt(block.group(4)),
                            lines(block.group(3), false),
                            lines(block.group(3), true)));
        }
        all.assertAll();
        return blocks;
    }

    private static String lines(String text, boolean ofErr) {
        StringBuilder found = new StringBuilder();
        text.lines()
                .filter(line -> line.startsWith("stderr: ") == ofErr)
                .forEach(line -> found.append(ofErr ? line.substring("stderr: ".length()) : line)
                        .append('\n'));
        return found.toString();
    }
}
