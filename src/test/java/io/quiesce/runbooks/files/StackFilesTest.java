package io.quiesce.runbooks.files;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quiesce.core.command.Script;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class StackFilesTest {

    private static final String SCRIPT = "# Can the cluster spare them?\n# uses: lib.sh\ntrue\n";

    private static final ScriptFiles FILES = ScriptFiles.of(Map.of(
            "scripts/my-db/may-stop.sh", SCRIPT,
            "scripts/my-db/lib.sh", "true\n",
            "scripts/my-db/stack.yml", "title: My DB\n",
            "scripts/my-db/unused.sh", "true\n",
            "scripts/other/may-stop", "true\n"));

    @Test
    void aRunbookOfTheStackIsDeployedWithThemAlthoughItNamesNone() {
        assertThat(FILES.neededBy(List.of("<bpmn:process isExecutable=\"true\"\n id=\"my-db-reboot-host\">")))
                .containsExactly("scripts/my-db/lib.sh", "scripts/my-db/may-stop.sh", "scripts/my-db/stack.yml");
        assertThat(FILES.neededBy(List.of("<bpmn:process id=\"hosts-reboot-host\">")))
                .isEmpty();
    }

    @Test
    void theDeployedScriptWinsAndAnOlderDeploymentGetsTheShippedOne() {
        ScriptFiles uploadedWithoutFolder = ScriptFiles.of(Map.of("may-stop.py", "pass\n"));

        assertThat(new StackFiles(uploadedWithoutFolder, FILES).mayStop("my-db").map(Script::name))
                .contains("scripts/my-db/may-stop.py");
        assertThat(new StackFiles(ScriptFiles.NONE, FILES).mayStop("my-db").map(Script::name))
                .contains("scripts/my-db/may-stop.sh");
        assertThat(new StackFiles(FILES, FILES).mayStop("hosts")).isEmpty();
    }

    @Test
    void twoScriptsAreRefusedByName() {
        ScriptFiles two = FILES.replacedBy(ScriptFiles.of(Map.of("scripts/my-db/may-stop.py", "pass\n")));

        assertThatThrownBy(() -> new StackFiles(two, ScriptFiles.NONE).mayStop("my-db"))
                .isInstanceOf(UnusableScriptException.class)
                .hasMessageContainingAll("may-stop.py", "may-stop.sh");
    }
}
