package io.quiesce.app.start;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quiesce.app.cli.CliException;
import io.quiesce.app.cli.Exit;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.core.env.MapPropertySource;
import org.springframework.core.env.StandardEnvironment;

class ServerArgumentsTest {

    private final StandardEnvironment environment = new StandardEnvironment();

    @ParameterizedTest
    @CsvSource({
        "--quiesce.reset-admin, --quiesce.reset-admin=true",
        "--quiesce.lab-database, --quiesce.lab-database=true",
        "--inventory=a=b.yml, --quiesce.inventory=a=b.yml",
        "--inventory mine.yml, --quiesce.inventory=mine.yml"
    })
    void shortFormsAreSpelledOut(String typed, String forSpring) {
        assertThat(accepted(typed)).containsExactly(forSpring);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "--quiesce.inventory=mine.yml",
                "--quiesce.reset-admin=false",
                "--quiesce.resetAdmin=true",
                "--quiesce.reset_admin=true",
                "--quiesce.work.back-off[0]=1s",
                "--quiesce.notices.groups.night-shift.webhook-form=slack",
                "--quiesce.notices.groups[a.b].mail[1]=a@example.org",
                "--debug",
                "--server.port=0",
                "--server.ssl.key-store=a.p12",
                "--spring.datasource.hikari.maximum-pool-size=3",
                "--spring.config.additional-location=file:/etc/quiesce/application.yml",
                "--logging.level.io.quiesce=debug",
                "--management.metrics.enable.http=true",
                "--camunda.bpm.job-execution.enabled=false"
            })
    void settingsPassUnchanged(String option) {
        assertThat(accepted(option)).containsExactly(option);
    }

    @ParameterizedTest
    @CsvSource({
        "--invetory=mine.yml, Did you mean --inventory?",
        "--invetory mine.yml, Did you mean --inventory?",
        "-inventory=mine.yml, Did you mean --inventory?",
        "inventory=mine.yml, inventory",
        "--inventory, needs a file",
        "--inventory=, needs a file",
        "--inventory --debug, needs a file",
        "--quiesce.inventroy=mine.yml, Did you mean --quiesce.inventory?",
        "--quiese.inventory=mine.yml, Did you mean --quiesce.inventory?",
        "--quiesce-inventory=mine.yml, Did you mean --quiesce.inventory?",
        "-Dquiesce.inventory=mine.yml, Did you mean --quiesce.inventory?",
        "--quiesce.inventory mine.yml, --quiesce.inventory=VALUE",
        "--quiesce.stuck-after=1m, Did you mean --quiesce.drain.stuck-after?",
        "--quiesce.notices.groups.ops.mial=a@example.org, --quiesce.notices.groups.GROUP.mail?",
        "--reset-admin, Did you mean --quiesce.reset-admin?",
        "--port=1, Did you mean --server.port?",
        "--server.prot=1, Did you mean --server.port?",
        "--spring.config.locaton=a.yml, Did you mean --spring.config.location?",
        "--hlep, Did you mean --help?",
        "help, Did you mean --help?",
        "version, Did you mean --version?",
        "mine.yml, Did you mean --inventory=mine.yml?",
        "lba, Did you mean lab?",
        "--server.port=1 lab, The command comes first",
        "--user ada status, The command comes first",
        "stauts, Did you mean status?",
        "frobnicate, The commands are",
        "--, Unknown option --",
        "--=x, Unknown option --",
        "--frobnicate.all=1, Unknown option --frobnicate.all."
    })
    void aMistakeIsRefusedWithTheRightSpelling(String typed, String advice) {
        assertThatThrownBy(() -> accepted(typed))
                .hasMessageContaining(advice)
                .isInstanceOfSatisfying(
                        CliException.class,
                        failure -> assertThat(failure.exitCode()).isEqualTo(Exit.USAGE));
    }

    @Test
    void aRefusalDoesNotRepeatTheValue() {
        assertThatThrownBy(() -> accepted("--spring.datasource.pasword=hunter2"))
                .hasMessageContaining("--spring.datasource.password")
                .hasMessageNotContaining("hunter2");
    }

    @Test
    void anOwnOptionPassesIfTheConfigurationUsesIt() {
        environment.getPropertySources().addLast(new MapPropertySource("own", Map.of("server.port", "${port:8080}")));

        assertThat(accepted("--port=9000")).containsExactly("--port=9000");
    }

    @Test
    void anEmptyArgumentFromAnUnsetShellVariableIsIgnored() {
        assertThat(ServerArguments.of("").forSpring()).isEmpty();
    }

    @Test
    void helpWinsOverTheServer() {
        assertThat(Commands.areCalledBy("--inventory=mine.yml", "--help")).isTrue();
        assertThat(Commands.areCalledBy()).isFalse();
    }

    @Test
    void aClusterNamedLabIsNotTheCommand() {
        assertThat(Commands.isLab("--json", "lab")).isTrue();
        assertThat(Commands.isLab("status", "lab")).isFalse();
    }

    private List<String> accepted(String line) {
        ServerArguments arguments = ServerArguments.of(line.split(" "));
        arguments.requireKnown(environment);
        return arguments.forSpring();
    }
}
