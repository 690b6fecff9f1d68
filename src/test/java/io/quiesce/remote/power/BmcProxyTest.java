package io.quiesce.remote.power;

import static org.assertj.core.api.Assertions.assertThat;

import io.quiesce.inventory.Bmc.Redfish;
import io.quiesce.inventory.RedfishLogin;
import io.quiesce.inventory.SecretSource.SecretVariable;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ProxySelector;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class BmcProxyTest {

    @Test
    void requestsToABmcIgnoreTheProxyOfTheJvm() {
        ProxySelector before = ProxySelector.getDefault();
        try (SimulatedBmc bmc = SimulatedBmc.plain();
                SimulatedBmc proxy = SimulatedBmc.plain()) {
            ProxySelector.setDefault(ProxySelector.of(new InetSocketAddress(
                    InetAddress.getLoopbackAddress(), proxy.url().getPort())));
            Redfish control = new Redfish(
                    bmc.url(),
                    "admin",
                    new SecretVariable("BMC"),
                    Optional.of("1"),
                    Optional.empty(),
                    RedfishLogin.BASIC);

            Nodes.reading(Nodes.controls(Map.of("BMC", "s3cret")), control).get();

            assertThat(proxy.asked).isEmpty();
            assertThat(bmc.asked).isNotEmpty();
        } finally {
            ProxySelector.setDefault(before);
        }
    }
}
