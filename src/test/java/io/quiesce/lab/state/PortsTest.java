package io.quiesce.lab.state;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.util.HashSet;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class PortsTest {

    private final Ports ports = new Ports();

    @AfterEach
    void release() {
        ports.releaseAll();
    }

    @Test
    void givesEachPortOnceAlthoughNobodyListensYet() {
        Set<Integer> given = new HashSet<>();
        for (int i = 0; i < 200; i++) {
            given.add(ports.reserve(0));
        }

        assertThat(given).hasSize(200).allSatisfy(port -> assertThat(port).isBetween(20_000, 31_999));
    }

    @Test
    void twoLabsThatStartAtTheSameTimeDoNotGetTheSame() {
        int port = ports.reserve(0);
        Ports other = new Ports();

        assertThat(other.reserve(port)).isNotEqualTo(port);
        other.releaseAll();
    }

    @Test
    void anotherLabDoesNotTakeThePortOfANodeThatIsOff() {
        int port = ports.reserve(0);
        ports.release(port);
        Ports other = new Ports();

        assertThat(other.reserve(port)).isNotEqualTo(port);
        other.releaseAll();
    }

    @Test
    void givesTheSamePortAgainAfterARestart() {
        int port = ports.reserve(0);
        ports.releaseAll();

        Ports restarted = new Ports();
        assertThat(restarted.reserve(port)).isEqualTo(port);
        restarted.releaseAll();
    }

    @Test
    void givesAnotherPortIfSomebodyHasTakenTheKnownOne() throws IOException {
        int known = ports.reserve(0);

        assertThat(ports.reserve(known)).isNotEqualTo(known);
        ports.releaseAll();
        try (ServerSocket taken = new ServerSocket(known, 1, InetAddress.getLoopbackAddress())) {
            assertThat(ports.reserve(known)).isNotEqualTo(taken.getLocalPort());
        }
    }
}
