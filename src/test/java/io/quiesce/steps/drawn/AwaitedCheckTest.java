package io.quiesce.steps.drawn;

import static org.assertj.core.api.Assertions.assertThat;

import io.quiesce.core.facts.CheckResult;
import io.quiesce.core.facts.CheckResult.Item;
import io.quiesce.core.facts.CheckStatus;
import io.quiesce.steps.drain.DrainRow;
import java.util.List;
import org.junit.jupiter.api.Test;

class AwaitedCheckTest {

    private static CheckResult result(String node, CheckStatus status, String sentence, Item... objects) {
        return new CheckResult("OSDs", node, status, sentence, List.of(objects), List.of(), null, null, "");
    }

    @Test
    void countsTheObjectsOfEachNodeThatIsNotOk() {
        AwaitedCheck check = new AwaitedCheck(
                List.of(
                        result("n1", CheckStatus.OK, "All are up.", new Item("osd.0", "up")),
                        result(
                                "n2",
                                CheckStatus.CRITICAL,
                                "2 are down.",
                                new Item("osd.1", ""),
                                new Item("osd.2", "out")),
                        result("n3", CheckStatus.WARNING, "Still booting.")),
                true);

        assertThat(check.left()).isEqualTo(3);
        assertThat(check.sentence()).isEqualTo("n2: 2 are down. n3: Still booting.");
        assertThat(check.rows())
                .containsExactly(
                        new DrainRow("osd.1", "n2", ""),
                        new DrainRow("osd.2", "n2", "out"),
                        new DrainRow("Still booting.", "n3", ""));
    }
}
