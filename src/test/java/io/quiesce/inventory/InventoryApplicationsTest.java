package io.quiesce.inventory;

import static org.assertj.core.api.Assertions.assertThat;

import io.quiesce.inventory.yaml.InventoryFault;
import io.quiesce.inventory.yaml.InventoryFolder;
import java.time.Duration;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class InventoryApplicationsTest extends InventoryFolder {

    private static String shop(String running, String more) {
        return """
                quiesce:
                  clusters:
                    - name: plain
                      stack: hosts
                      facts: { port: 8080, label: "it's" }
                      nodes:
                        - { name: a, address: 127.0.0.2, roles: [web] }
                        - { name: b, address: 127.0.0.3, roles: [web] }
                        - { name: c, address: 127.0.0.4 }
                        - { name: d, address: 127.0.0.5 }
                      applications:
                        - name: shop
                          running: %s
                          halt: touch shop.stopped
                          start: rm shop.stopped
                          %s
                """.formatted(running, more);
    }

    private Application application(String running, String more) {
        return read(shop(running, more)).require("plain").applications().get(0);
    }

    @ParameterizedTest
    @ValueSource(strings = {"! test -f shop.stopped", "!test -f shop.stopped", "! [ -f x ] && true", "!!shop up"})
    void aLeadingExclamationMarkIsAFaultThatAsksForQuotes(String running) {
        assertThat(refused(shop(running, "")).faults()).anySatisfy(fault -> {
            assertThat(fault.line()).hasValue(13);
            assertThat(fault.expected()).contains("in quotes");
        });
    }

    @Test
    void aTagIsAFaultOutsideApplicationsToo() {
        assertThat(onlyFault(shop("true", "").replace("8080", "!vault 8080")).value())
                .isEqualTo("the YAML tag '!vault'");
    }

    @Test
    void aQuotedExclamationMarkAndTheTagForTextAreRead() {
        assertThat(application("'! test -f x'", "").running()).isEqualTo("! test -f x");
        assertThat(application("!!str true", "").running()).isEqualTo("true");
    }

    @Test
    void factsAreFilledInAsOneArgumentEach() {
        assertThat(application("probe :{{port}} {{ label }}", "").running()).isEqualTo("probe :'8080' 'it'\\''s'");
    }

    @Test
    void aGoTemplateStaysAsWritten() {
        String line = "docker inspect -f '{{if .State.Running}}up{{end}}' shop";

        assertThat(application(line, "").running()).isEqualTo(line);
    }

    @ParameterizedTest
    @CsvSource({"probe {{prot}}, no value for 'prot'", "probe \"x:{{port}}\", inside double quotes"})
    void aPlaceholderThatCannotBeFilledIsAFault(String running, String why) {
        InventoryFault fault = onlyFault(shop(running, ""));

        assertThat(fault.path()).endsWith("applications[0].running");
        assertThat(fault.expected()).contains(why);
    }

    @Test
    void namesItsNodesByNameOrRole() {
        assertThat(application("true", "nodes: [web, d]").nodes()).hasValue(Set.of("a", "b", "d"));
        assertThat(application("true", "nodes: c").nodes()).hasValue(Set.of("c"));
        assertThat(application("true", "").mayRunOn("c")).isTrue();
    }

    @ParameterizedTest
    @ValueSource(strings = {"nodes:", "nodes: []", "nodes: [e]", "timeout: 0s", "timeout: 10"})
    void refusesNodesOrATimeoutThatMeanNothing(String line) {
        assertThat(onlyFault(shop("true", line)).line()).hasValue(16);
    }

    @Test
    void hasATimeoutOfItsOwn() {
        assertThat(application("true", "timeout: 1h 30m").timeout()).hasValue(Duration.ofMinutes(90));
    }

    @Test
    void anEmptyUserDoesNotMeanRoot() {
        InventoryFault fault = onlyFault(ONE_NODE + "  ssh:\n    user:\n");

        assertThat(fault.path()).isEqualTo("quiesce.ssh.user");
        assertThat(fault.expected()).isEqualTo("a login name");
    }
}
