package io.quiesce.stacks.openvstorage.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quiesce.core.command.CommandResult.Exited;
import io.quiesce.core.command.ProbeTimeouts;
import io.quiesce.core.command.Reading;
import io.quiesce.core.command.SimulatedHost;
import io.quiesce.core.command.Target;
import io.quiesce.core.command.UnreadableOutputException;
import io.quiesce.stacks.openvstorage.RecordedOutputs;
import io.quiesce.stacks.openvstorage.ScriptedRunner;
import io.quiesce.stacks.openvstorage.node.MemberState.PaxosStanding;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ArakoonTest {

    private static final Target M1 = new Target("ovs", "m1");

    private static final String DATABASE = """
            case $* in
              "--node-state M1 -config /opt/OpenvStorage/config/arakoon/ovsdb/ovsdb.cfg") %s ;;
              *) exit 9 ;;
            esac""";

    @TempDir
    Path directory;

    private SimulatedHost host;

    @BeforeEach
    void anEmptyHost() {
        host = new SimulatedHost(directory);
    }

    private MemberState ovsdb() {
        NodeFacts node = Fixtures.node("M1").services("ovs-arakoon-ovsdb").build();
        return new Arakoon(host).members(M1, node).orElseThrow().get("ovsdb");
    }

    @ParameterizedTest
    @CsvSource({
        "healthy-node-state-a, LEADS, Stable_master",
        "healthy-node-state-b, FOLLOWS, Slave_steady_state",
        "starting-node-state-a, SEEKS_A_MASTER, Wait_for_promises",
        "two-down-node-state-a, SEEKS_A_MASTER, Wait_for_accepteds",
        "one-down-node-state-c, UNKNOWN, Unix.ECONNREFUSED"
    })
    void readsWhatTheRealProgramSays(String recorded, PaxosStanding standing, String said) {
        Exited exited = RecordedOutputs.exited("arakoon-" + recorded);
        host.file("/out", exited.out().text())
                .file("/err", exited.err().text())
                .program("sleep", ":")
                .program("arakoon", DATABASE.formatted("cat /out; cat /err >&2; exit " + exited.code()));

        MemberState member = ovsdb();

        assertThat(member.standing()).isEqualTo(standing);
        assertThat(member.said()).contains(said);
    }

    @Test
    void saysThatTheStoreIsDownWithWhichNoConfigurationCanBeRead() {
        String fatal = "Fatal error: exception Client_helper.MasterLookupResult.Error(1)";
        host.program("arakoon", "echo '" + fatal + "' >&2; exit 2");

        assertThat(ovsdb().trouble())
                .isEqualTo("does not report its state: its configuration is in the configuration store, which has no"
                        + " master (" + fatal + ")");
    }

    @Test
    void asksAgainAMemberThatIsInTheMiddleOfAWrite() {
        host.program("sleep", ":")
                .program(
                        "arakoon",
                        "if [ -e \"$root/asked\" ]; then echo Stable_master; else : >\"$root/asked\"; echo Wait_for_accepteds; fi");

        assertThat(ovsdb()).isEqualTo(Fixtures.LEADS);
    }

    @ParameterizedTest
    @CsvSource({"M1, LEADS", "M2, FOLLOWS"})
    void takesTheMastersNameFromAnArakoonThatIsTooOldToSayMore(String leader, PaxosStanding standing) {
        host.program("arakoon", """
                        case $* in
                          --node-state*) echo "arakoon: unknown option '--node-state'." >&2; exit 2 ;;
                          "--who-master -config /opt/OpenvStorage/config/arakoon/ovsdb/ovsdb.cfg") echo %s ;;
                        esac""".formatted(leader));

        assertThat(ovsdb()).isEqualTo(new MemberState(standing, false, leader));
    }

    @Test
    void asksWhoLeadsWhereTheMembersHaveNamesOfTheirOwn() {
        host.file("/err", RecordedOutputs.text("arakoon-unknown-node-state.stderr"))
                .program("arakoon", "case $1 in --node-state) cat /err >&2; exit 2 ;; *) echo pilot ;; esac");

        assertThat(ovsdb()).isEqualTo(new MemberState(PaxosStanding.FOLLOWS, false, "pilot"));
    }

    @Test
    void asksTheConfigurationStoreByItsUrl() {
        Fixtures.NodeBuilder node = Fixtures.node("M1").services("ovs-arakoon-config", "ovs-arakoon-ovsdb");
        node.era = ReleaseEra.CONFIG_STORE;
        host.file("/opt/OpenvStorage/config/arakoon_cacc.ini", "[global]\ncluster_id = my-store\n")
                .program("arakoon", """
                        case $4 in
                          /opt/OpenvStorage/config/arakoon_cacc.ini) echo Stable_master ;;
                          'arakoon://my-store/ovs/arakoon/ovsdb/config?ini=%2Fopt%2FOpenvStorage%2Fconfig%2Farakoon_cacc.ini') echo Slave_steady_state ;;
                        esac""");

        assertThat(new Arakoon(host).members(M1, node.build()).asOptional())
                .contains(Map.of("config", Fixtures.LEADS, "ovsdb", Fixtures.FOLLOWS));
    }

    @Test
    void asksForTheMemberByTheNameThatTheConfigurationGivesIt() {
        Fixtures.NodeBuilder node = Fixtures.node("M1").services("ovs-arakoon-ovsdb");
        node.hostname = "pilot";
        node.frameworkConfiguration =
                new FrameworkConfiguration(Map.of("ovsdb", List.of(new ArakoonPeer("pilot", "10.0.0.1"))), Set.of());
        host.program("arakoon", "[ \"$2\" = pilot ] && echo Stable_master || exit 2");

        assertThat(new Arakoon(host).members(M1, node.build()).asOptional()).contains(Map.of("ovsdb", Fixtures.LEADS));
    }

    @Test
    void sendsNothingWhereThereIsNoArakoon() {
        ScriptedRunner runner = ScriptedRunner.answering();

        assertThat(new Arakoon(runner)
                        .members(M1, Fixtures.node("M1").services("ovs-workers").build()))
                .isEqualTo(new Reading.Read<>(Map.of()));
        assertThat(runner.sent).isEmpty();
    }

    @Test
    void refusesAnAnswerThatLacksAMember() {
        assertThatThrownBy(() -> Arakoon.members(
                        ScriptedRunner.exited(0, "@member 0\n|Stable_master\n@end 0\n", ""),
                        List.of("ovsdb", "voldrv")))
                .isInstanceOf(UnreadableOutputException.class);
    }

    @Test
    void ofAMemberThatHangsNothingIsKnown() {
        assertThat(Arakoon.members(ScriptedRunner.exited(0, "@member 137\n@end 0\n", ""), List.of("ovsdb")))
                .containsEntry("ovsdb", new MemberState(PaxosStanding.UNKNOWN, true, ProbeTimeouts.NO_ANSWER));
    }
}
