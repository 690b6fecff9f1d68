package io.quiesce.remote.power;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.URI;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RedfishServiceTest {

    @ParameterizedTest
    @CsvSource({
        "http://bmc:80/a, http://bmc/b, true",
        "https://bmc/a, https://BMC:443/b, true",
        "https://[fd00::1]:443/a, https://[fd00::1]/b, true",
        "https://bmc:80/a, https://bmc/b, false",
        "https://bmc:443/a, http://bmc:443/b, false",
        "https://bmc/a, https://bmc:8443/b, false"
    })
    void aDefaultPortMayBeSpeltOut(URI configured, URI answered, boolean isSame) {
        assertThat(RedfishService.isSameOrigin(configured, answered)).isEqualTo(isSame);
    }
}
