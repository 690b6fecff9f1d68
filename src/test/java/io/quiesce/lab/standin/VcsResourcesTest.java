package io.quiesce.lab.standin;

import static org.assertj.core.api.Assertions.assertThat;

import io.quiesce.support.Part;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The lab's VCS handles single resources, groups that are partly online, and what is disabled. */
@Tag(Part.LAB)
class VcsResourcesTest {

    @TempDir
    static Path directory;

    private final SimulatedCluster lab = SimulatedCluster.vcsResources(directory.resolve("lab"));

    @Test
    void showsLinksTypesAndAttributes() {
        assertThat(shown("hares -dep")).startsWith("#Group Parent Child\n").contains("sales listener db\n");
        assertThat(lab.on("vr-1", "hares -dep report").err()).contains("No Resource dependencies");
        assertThat(shown("hatype -display -attribute Operations"))
                .startsWith("#Type Attribute Value\n")
                .contains("CSSD Operations OnOff\n", "CVMVxconfigd Operations OnOnly\n", "NIC Operations None\n");
        assertThat(shown("hares -display -attribute Enabled AutoStart MonitorProcesses PathName -localclus"))
                .contains("feed Enabled global 0\n", "report AutoStart global 0\n", "share PathName global /data/out\n")
                .doesNotContain("ora_dbw0_sales", "ocssd.bin");
        assertThat(shown("hagrp -display sales -attribute Enabled"))
                .contains("sales Enabled vr-2 1\n", "sales Enabled vr-3 0\n");
    }

    @Test
    void stopsResourcesSideBySideAndOnlyTheirIStateSaysSo() {
        request("hares -offline listener -sys vr-1 && hares -offline share -sys vr-1");

        assertThat(shown("hares -value listener IState vr-1; hagrp -state sales -sys vr-1"))
                .isEqualTo("waiting to go offline\nONLINE\n");
        assertThat(lab.on("vr-1", "hares -offline db -sys vr-1").err()).contains("listener depends on it");

        lab.letPass(3);
        assertThat(lab.effects("vr-1")).containsExactly("resource offline listener", "resource offline share");
        assertThat(shown("hares -value listener IState vr-1; hagrp -state sales -sys vr-1"))
                .isEqualTo("not waiting\nPARTIAL\n");
    }

    @Test
    void startsAResourceAfterItsChildrenAndOnOneSystemOnly() {
        completes("hagrp -offline sales -sys vr-1");

        request("hares -online db -sys vr-2");
        assertThat(shown("hares -value db IState vr-2; hares -value data_mnt IState vr-2"))
                .isEqualTo("waiting for children online\nwaiting to go online\n");
        assertThat(lab.on("vr-1", "hares -online db -sys vr-1").err()).contains("online on system vr-2");

        lab.letPass(5);
        assertThat(lab.effects("vr-2")).containsExactly("mounted /data", "resource online db");
        assertThat(lab.output("vr-2", "hagrp -state sales -sys vr-2; lsof -w -F c /data"))
                .contains("PARTIAL\n", "cora_dbw0_sales\n");
    }

    @Test
    void refusesResourcesThatAreFrozenDisabledOrPersistent() {
        lab.faults("vr-1", "{\"frozen-group\": {\"group\": \"sales\"}}");

        assertThat(lab.on("vr-1", "hares -offline listener -sys vr-1").err()).contains("frozen");
        assertThat(lab.on("vr-1", "hares -online report -sys vr-1").err()).contains("frozen");
        assertThat(lab.on("vr-1", "hares -online feed -sys vr-2").err()).contains("not enabled");
        assertThat(lab.on("vr-1", "hares -offline nic -sys vr-1").err()).contains("no offline operation");
    }

    @Test
    void aSwitchStartsWhatWasOnlineAndAStartWhatHasAutoStart() {
        completes("hares -offline listener -sys vr-1 && hares -online report -sys vr-1");

        completes("hagrp -switch sales -to vr-2");
        assertThat(shown("hares -state db listener report -sys vr-2"))
                .contains("db State vr-2 ONLINE", "listener State vr-2 OFFLINE", "report State vr-2 ONLINE");

        completes("hagrp -offline sales -sys vr-2");
        completes("hagrp -online sales -sys vr-1");
        assertThat(shown("hagrp -state sales -sys vr-1; hares -state report -sys vr-1"))
                .isEqualTo("ONLINE\nOFFLINE\n");
    }

    @Test
    void aGroupWithADisabledResourceStaysPartialAndServesItsParent() {
        completes("hagrp -offline front -sys vr-2 && hagrp -offline portal -sys vr-2");
        assertThat(shown("hagrp -state portal -sys vr-2")).isEqualTo("OFFLINE\n");

        completes("hagrp -online portal -sys vr-1");

        assertThat(shown("hagrp -state portal -sys vr-1; hares -state portal_ip feed_ip -sys vr-1"))
                .contains("PARTIAL\n", "portal_ip State vr-1 ONLINE", "feed_ip State vr-1 OFFLINE");
        request("hagrp -online front -sys vr-1");
    }

    @Test
    void startsNoGroupWhereItIsDisabled() {
        assertThat(lab.on("vr-1", "hagrp -switch sales -to vr-3").err()).contains("not enabled on system vr-3");
    }

    @Test
    void aSystemWithoutItsEngineAutodisablesItsGroups() {
        request("hastop -sys vr-3 -force");

        assertThat(shown("hastatus -sum; hagrp -display sales -attribute AutoDisabled"))
                .contains("B sales vr-3 N Y OFFLINE", "sales AutoDisabled vr-1 0\n", "sales AutoDisabled vr-3 1\n");
        assertThat(lab.on("vr-1", "hagrp -switch sales -to vr-2").err()).contains("auto-disabled");
        request("hagrp -autoenable sales -sys vr-3 && hagrp -switch sales -to vr-2");

        lab.power("vr-3", "{\"power\": \"off\"}");
        assertThat(shown("hagrp -value portal AutoDisabled vr-3")).isEqualTo("0\n");
    }

    @Test
    void anEngineCanStopWithoutAutodisabling() {
        completes("hastop -sys vr-3 -noautodisable");

        assertThat(shown("hasys -state vr-3; hagrp -value sales AutoDisabled vr-3"))
                .isEqualTo("EXITED\n0\n");
    }

    @Test
    void anExportMovesWithItsShareAndFaultsItIfRemovedByHand() {
        assertThat(lab.output("vr-1", "exportfs")).contains("/data/out");

        completes("hagrp -switch sales -to vr-2");
        assertThat(lab.output("vr-1", "exportfs")).isEmpty();
        assertThat(lab.output("vr-2", "cat /var/lib/nfs/etab")).startsWith("/data/out\t");

        lab.on("vr-2", "exportfs -u '*:/data/out'");
        assertThat(lab.effects("vr-2")).endsWith("resource faulted share");
    }

    @Test
    void clusterwareTakesItsDatabaseDownOutsideVcs() {
        completes("hares -offline cssd -sys vr-1");

        assertThat(lab.effects("vr-1"))
                .containsExactly("process ended ora_dbw0_sales", "resource faulted db", "resource offline cssd");
    }

    @Test
    void theCvmGroupCutsOffTheApplicationOnItsMount() {
        completes("hagrp -offline cvm -sys vr-3");

        assertThat(lab.effects("vr-3"))
                .startsWith("forced unmount /vote", "cut off collectord", "application stopped collector")
                .endsWith("left cluster vr-3", "group offline cvm");
        assertThat(lab.on("vr-3", "collectorctl start").err()).contains("cannot open /vote/spool");

        completes("hagrp -online cvm -sys vr-3");
        assertThat(lab.output("vr-3", "collectorctl start; lsof -w -F c /vote")).contains("cocssd.bin", "ccollectord");
    }

    private String shown(String line) {
        return lab.output("vr-1", line).replaceAll(" +", " ");
    }

    private void request(String line) {
        assertThat(lab.on("vr-1", line)).isEqualTo(new SimulatedCluster.Answer(0, "", ""));
    }

    private void completes(String line) {
        request(line);
        lab.letPass(30);
    }
}
