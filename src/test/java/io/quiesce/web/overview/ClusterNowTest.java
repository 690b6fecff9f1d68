package io.quiesce.web.overview;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class ClusterNowTest {

    @Test
    void theHeadlineStopsCallingAClusterOffOnceARunWorksOnIt() {
        CephCluster off = new CephCluster("east").foundOff();

        assertThat(off.now().trouble()).isPresent();
        assertThat(off.running("ceph-restart").now().trouble()).isEmpty();
    }
}
