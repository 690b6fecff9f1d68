package io.quiesce.story.scripted;

import static io.quiesce.story.scripted.ScriptedVcs.CVM;
import static io.quiesce.story.scripted.ScriptedVcs.DATABASE;
import static io.quiesce.story.scripted.ScriptedVcs.MOUNT;
import static org.assertj.core.api.Assertions.assertThat;

import io.quiesce.core.command.Command;
import io.quiesce.core.command.CommandResult.Exited;
import io.quiesce.core.command.Target;
import io.quiesce.scenario.MovableClock;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Stories and the simulation rely on the model to refuse what VCS refuses. */
class ScriptedVcsTest {

    private static final Duration HOUR = Duration.ofHours(1);

    private final MovableClock clock = new MovableClock();
    private final ScriptedVcs hosts = new ScriptedVcs(clock, "vb-1", "vb-2", "vb-3");

    private boolean accepts(String line) {
        Command command = Command.readOnly("request", "PATH=/opt/VRTS/bin\n" + line, HOUR);
        return hosts.run(new Target("vx", "vb-2"), command) instanceof Exited exited && exited.code() == 0;
    }

    @ParameterizedTest
    @CsvSource(textBlock = """
            ONLINE_LOCAL_SOFT,  vb-2, -offline oradb -sys vb-2, true
            ONLINE_LOCAL_SOFT,  vb-2, -switch oradb -to vb-1,   false
            ONLINE_LOCAL_SOFT,  vb-2, -switch web -to vb-1,     false
            ONLINE_LOCAL_FIRM,  vb-2, -offline oradb -sys vb-2, false
            ONLINE_LOCAL_HARD,  vb-2, -offline web -sys vb-2,   true
            ONLINE_GLOBAL_SOFT, vb-1, -switch oradb -to vb-1,   true
            ONLINE_GLOBAL_FIRM, vb-1, -switch oradb -to vb-1,   false
            ONLINE_GLOBAL_FIRM, vb-1, -switch web -to vb-3,     true
            ONLINE_GLOBAL_FIRM, vb-1, -online web -sys vb-3,    false
            ONLINE_REMOTE_SOFT, vb-1, -switch oradb -to vb-1,   false
            ONLINE_REMOTE_SOFT, vb-1, -switch oradb -to vb-3,   true
            ONLINE_REMOTE_FIRM, vb-1, -switch web -to vb-2,     false
            OFFLINE_LOCAL,      vb-1, -switch oradb -to vb-1,   false
            OFFLINE_LOCAL,      vb-1, -switch web -to vb-2,     false
            OFFLINE_LOCAL,      vb-1, -switch oradb -to vb-3,   true
            """)
    void aLinkLimitsWhatMayBeRequested(Dependency link, String parentNode, String request, boolean isAccepted) {
        hosts.failoverGroup("web").program("httpd").requires(DATABASE, link).onlineOn(parentNode);

        assertThat(accepts("hagrp " + request)).isEqualTo(isAccepted);
    }

    @Test
    void noGroupGoesToAFrozenOrFaultedSystem() {
        hosts.freezeSystem("vb-1");
        hosts.faultGroup(DATABASE, "vb-3");

        assertThat(accepts("hagrp -switch oradb -to vb-1")).isFalse();
        assertThat(accepts("hagrp -switch oradb -to vb-3")).isFalse();
    }

    @Test
    void aSlowSwitchWhoseStartFaultsFailsBack() {
        hosts.group(DATABASE).stopTakes(HOUR).startTakes("vb-1", HOUR).startFaultsOn("vb-1");

        assertThat(accepts("hagrp -switch oradb -to vb-1")).isTrue();
        assertThat(hosts.stateOf(DATABASE, "vb-2")).isEqualTo("ONLINE|STOPPING");
        clock.putForward(HOUR);
        assertThat(hosts.stateOf(DATABASE, "vb-1")).isEqualTo("OFFLINE|STARTING");
        clock.putForward(HOUR);

        assertThat(hosts.stateOf(DATABASE, "vb-1")).isEqualTo("OFFLINE|FAULTED");
        assertThat(hosts.nodesOf(DATABASE)).containsExactly("vb-2");
    }

    @Test
    void aParentFollowsItsChildToThePreferredSystemAfterACrash() {
        hosts.group(DATABASE).priority("vb-1", 9).startTakes(HOUR);
        hosts.failoverGroup("web")
                .mount("/web")
                .requires(DATABASE, Dependency.ONLINE_LOCAL_FIRM)
                .onlineOn("vb-2");

        hosts.cutPower("vb-2");
        assertThat(hosts.nodesOf("web")).isEmpty();
        clock.putForward(HOUR);

        assertThat(hosts.groupsOn("vb-3")).containsExactly(CVM, MOUNT, DATABASE, "web");
        assertThat(hosts.mountsOn("vb-3")).containsExactly("/data", "/web");
    }

    @Test
    void aNestedMountKeepsTheGroupOfTheOuterOneOnline() {
        hosts.mountByHand("vb-1", "/data/old");

        assertThat(accepts("hagrp -offline data_mnt -sys vb-1")).isTrue();

        assertThat(hosts.groupsOn("vb-1")).contains(MOUNT);
    }

    @Test
    void aResourceThatIsStoppedByHandClosesItsVolume() {
        hosts.group(CVM).program("voterd", ScriptedVxvm.JOURNAL_DEVICE);

        hosts.stopResourceByHand("voterd", "vb-2");

        assertThat(hosts.openFiles("vb-1")).contains("voterd");
        assertThat(hosts.openFiles("vb-2")).doesNotContain("voterd");
        assertThat(hosts.stateOf(CVM, "vb-2")).isEqualTo("PARTIAL");
    }

    private ScriptedGroup addSales() {
        return hosts.failoverGroup("sales")
                .mount("/db")
                .program("salesd", "/db/orders")
                .program("listener")
                .link("listener", "salesd")
                .onlineOn("vb-2");
    }

    @Test
    void resourcesStopFromTheTopDownAndStartFromTheBottomUp() {
        addSales();

        assertThat(accepts("hares -offline salesd -sys vb-2")).isFalse();
        assertThat(accepts("hares -offline listener -sys vb-2")).isTrue();
        assertThat(accepts("hares -offline salesd -sys vb-2")).isTrue();
        assertThat(hosts.stateOf("sales", "vb-2")).isEqualTo("PARTIAL");
        assertThat(hosts.mountsOn("vb-2")).contains("/db");
        assertThat(accepts("hares -online listener -sys vb-2")).isTrue();

        assertThat(hosts.nodesOf("sales")).containsExactly("vb-2");
    }

    @Test
    void aSwitchStartsOnlyWhatWasOnline() {
        addSales();
        hosts.stopResourceByHand("listener", "vb-2");

        assertThat(accepts("hagrp -switch sales -to vb-1")).isTrue();

        assertThat(hosts.resourcesOn("sales", "vb-1")).containsExactly("db_voldg_res", "db_mnt_res", "salesd");
    }

    @Test
    void anOfflineCutsOffWhatStillHoldsTheMount() {
        addSales();
        hosts.holders().start("vb-2", "tar", "/db/orders");
        hosts.holders().application("collector", "/db/spool", "vb-1", "vb-2");

        assertThat(accepts("hagrp -offline sales -sys vb-2")).isTrue();

        assertThat(hosts.holders().cutOff()).containsExactly("tar vb-2", "collectord vb-2");
        assertThat(hosts.openFiles("vb-2")).doesNotContain("/db");
    }

    @Test
    void theMountsOfCvmGoWithTheMembership() {
        hosts.group(CVM).mount("/vote").program("cssd", "/vote/disk");
        hosts.holders().start("vb-1", "tar", "/vote/disk");

        assertThat(accepts("hagrp -offline data_mnt -sys vb-1")).isTrue();
        assertThat(accepts("hagrp -offline cvm -sys vb-1")).isTrue();
        assertThat(hosts.isMember("vb-1")).isFalse();
        assertThat(accepts("hagrp -online cvm -sys vb-1")).isTrue();

        assertThat(hosts.holders().cutOff()).containsExactly("tar vb-1");
        assertThat(hosts.stateOf(CVM, "vb-1")).isEqualTo("ONLINE");
    }

    @Test
    void clusterwareTakesARunningDatabaseDown() {
        hosts.group(CVM).program("cssd").takesDown("cssd", "oradb_res");

        assertThat(accepts("hares -offline cssd -sys vb-2")).isTrue();

        assertThat(hosts.holders().cutOff()).containsExactly("oracle vb-2");
        assertThat(hosts.stateOf(DATABASE, "vb-2")).isEqualTo("OFFLINE|FAULTED");
    }

    @Test
    void onlyADisabledResourceKeepsItsGroupPartial() {
        ScriptedGroup sales = addSales().program("report").withoutAutoStart("report");
        assertThat(hosts.stateOf("sales", "vb-2")).isEqualTo("ONLINE");

        sales.disabled("listener");

        assertThat(hosts.stateOf("sales", "vb-2")).isEqualTo("PARTIAL");
        assertThat(hosts.nodesOf("sales")).containsExactly("vb-2");
    }

    @Test
    void aFailoverGroupThatIsAutoDisabledAnywhereStartsNowhere() {
        hosts.group(DATABASE).disabledOn("vb-1");
        assertThat(accepts("hagrp -switch oradb -to vb-1")).isFalse();

        hosts.group(DATABASE).autoDisabledOn("vb-1");

        assertThat(accepts("hagrp -switch oradb -to vb-3")).isFalse();
    }
}
