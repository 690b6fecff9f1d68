package io.quiesce.remote.power;

import static io.quiesce.remote.power.Nodes.N1;
import static org.assertj.core.api.Assertions.assertThat;

import io.quiesce.core.command.ScriptedCommandRunner;
import io.quiesce.inventory.Bmc.WakeOnLan;
import io.quiesce.remote.power.PowerState.PowerUnknown;
import io.quiesce.remote.power.SwitchResult.NotSent;
import io.quiesce.remote.power.SwitchResult.SwitchAccepted;
import io.quiesce.remote.power.SwitchResult.SwitchRefused;
import java.io.IOException;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class MagicPacketTest {

    private static final String MAC = "52:54:00:12:34:5a";

    private DatagramSocket card;
    private Power power;

    @BeforeEach
    void aNetworkCardOnLoopback() throws IOException {
        card = new DatagramSocket(0, InetAddress.getLoopbackAddress());
        card.setSoTimeout(10_000);
        power = power("127.0.0.1");
    }

    @AfterEach
    void stop() {
        card.close();
    }

    @Test
    void wakesANodeByOnePacket() throws IOException {
        assertThat(power.switchOn(N1)).isEqualTo(new SwitchAccepted());

        DatagramPacket heard = new DatagramPacket(new byte[200], 200);
        card.receive(heard);
        assertThat(Arrays.copyOf(heard.getData(), heard.getLength()))
                .isEqualTo(HexFormat.of().parseHex("ffffffffffff" + "52540012345a".repeat(16)));
    }

    @Test
    void wakeOnLanCannotReadOrCutThePower() {
        assertThat(power.read(N1)).isEqualTo(new PowerUnknown("wake-on-lan cannot be read"));
        assertThat(power.forceOff(N1)).isEqualTo(new SwitchRefused("wake-on-lan only switches on"));
    }

    @Test
    void saysThatNoPacketCouldBeSent() {
        assertThat(power("nowhere.invalid").switchOn(N1))
                .isInstanceOfSatisfying(
                        NotSent.class,
                        it -> assertThat(it.why()).contains("no magic packet could be sent to nowhere.invalid"));
    }

    private Power power(String broadcast) {
        return new Power(new PoweredRunner(
                new ScriptedCommandRunner(),
                Nodes.with(new WakeOnLan(MAC, broadcast, card.getLocalPort())),
                Nodes.controls(Map.of())));
    }
}
