package io.quiesce.inventory.yaml;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import io.quiesce.inventory.Inventory;
import io.quiesce.inventory.SecretSource.SecretCommand;
import io.quiesce.inventory.SecretSource.SecretFile;
import io.quiesce.inventory.SecretSource.SecretVariable;
import io.quiesce.remote.secrets.SecretFetcher;
import io.quiesce.remote.secrets.SecretProblem;
import io.quiesce.remote.secrets.SecretUnavailableException.Fault;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SecretReaderTest extends InventoryFolder {

    private static final String ALL_KINDS = "{ db: { command: ': > ran' }, Key_2: { file: ~/key }, t: { env: TOKEN } }";

    private static String inventory(String secrets) {
        return """
                quiesce:
                  clusters:
                    - name: c
                      stack: hosts
                      secrets: %s
                      nodes:
                        - { name: a, address: a, power: { ipmi: { address: x, user: u, password-file: none } } }
                        - { name: b, address: b, power: { ipmi: { address: y, user: u, password-file: none } } }
                        - { name: c, address: c, power: { redfish: { url: "https://z", user: u, password-command: exit 1 } } }
                """.formatted(secrets);
    }

    @Test
    void readsWhereSecretsAreAndFetchesNone() {
        assertThat(read(inventory(ALL_KINDS)).require("c").secrets())
                .isEqualTo(Map.of(
                        "DB", new SecretCommand(": > ran", folder),
                        "KEY_2", new SecretFile(home.resolve("key")),
                        "T", new SecretVariable("TOKEN")));
        assertThat(folder.resolve("ran")).doesNotExist();
    }

    @Test
    void aMissingSecretIsAWarningAndCommandsRunOnlyOnRequest() {
        Inventory inventory = read(inventory(ALL_KINDS));
        SecretFetcher fetcher = new SecretFetcher(Map.of("TOKEN", "zq-token"));

        assertThat(SecretProblem.findAll(inventory, fetcher, false))
                .extracting(
                        SecretProblem::nodes,
                        SecretProblem::name,
                        problem -> problem.cause().fault())
                .containsExactly(tuple(List.of("a", "b"), "", Fault.MISSING), tuple(List.of(), "KEY_2", Fault.MISSING));
        assertThat(folder.resolve("ran")).doesNotExist();
        assertThat(SecretProblem.findAll(inventory, fetcher, true))
                .extracting(problem -> problem.cause().fault())
                .containsExactly(Fault.MISSING, Fault.FAILED, Fault.EMPTY, Fault.MISSING);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            hunter22 | secrets
            { db: hunter22 } | secrets.db
            { db: { env: hunter22! } } | secrets.db.env
            { db: { command: [hunter22] } } | secrets.db.command
            { db: { env: A, file: b } } | secrets.db
            { db: {} } | secrets.db
            { db-2: { env: A } } | secrets.db-2
            { db: { env: A }, DB: { env: B } } | secrets.DB
            """)
    void namesThePlaceOfAFaultButNoValue(String secrets, String path) {
        InventoryFault fault = onlyFault(inventory(secrets));

        assertThat(fault.path()).isEqualTo("quiesce.clusters[0]." + path);
        assertThat(fault.toString()).doesNotContain("hunter");
    }
}
