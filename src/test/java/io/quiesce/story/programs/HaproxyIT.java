package io.quiesce.story.programs;

import static org.assertj.core.api.Assertions.assertThat;

import io.quiesce.story.SeriesStory;
import io.quiesce.support.Part;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.test.annotation.DirtiesContext;
import org.springframework.test.context.DynamicPropertyRegistry;
import org.springframework.test.context.DynamicPropertySource;

/** Uses the hooks of the manual, against Debian's HAProxy. */
@Tag(Part.PROGRAMS)
@DirtiesContext
class HaproxyIT extends SeriesStory<WebServers> {

    @TempDir
    private static Path work;

    HaproxyIT() {
        super(WebServers::new);
    }

    @DynamicPropertySource
    static void writeTheInventory(DynamicPropertyRegistry properties) throws IOException {
        String inventory = new Manual("patching.md", "### Load balancers")
                .inventory()
                .replace("lb.example.org:9999", "127.0.0.1:" + WebServers.RUNTIME_API);
        properties.add("spring.datasource.url", () -> "jdbc:h2:mem:haproxy;DB_CLOSE_DELAY=-1");
        properties.add("quiesce.inventory", Files.writeString(work.resolve("inventory.yml"), inventory)::toString);
    }

    @BeforeEach
    void install(@TempDir Path folder) throws IOException {
        hosts.install(folder);
    }

    @AfterEach
    void uninstall() {
        hosts.uninstall();
    }

    @Test
    void noRequestFailsInARollingReboot() {
        start("hosts-rolling-reboot").approve().endsAt(DONE);

        assertThat(hosts.changes("reboot")).containsExactly("web-1", "web-2");
        assertThat(hosts.statuses()).hasSizeGreaterThan(500).containsOnly(204);
    }

    @Test
    void withoutTheHooksRequestsDoFail() {
        hosts.cutPower("web-1");
        hosts.sendRequests();

        assertThat(hosts.statuses()).contains(503);
    }
}
