package io.quiesce.remote.ssh;

import io.quiesce.core.command.Target;
import io.quiesce.remote.ssh.SshServerFixture.Server;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.io.TempDir;

/** The base of tests that send the command {@code job} to a real shell on one node. */
abstract class OneSshNode {

    static final Target NODE = SshServerFixture.target("n1");
    static final Duration PATIENCE = Duration.ofMinutes(1);

    SshServerFixture servers;
    Server server;
    SshCommandRunner runner;

    @BeforeEach
    void start(@TempDir Path folder) throws Exception {
        servers = new SshServerFixture(folder);
        server = servers.start("n1");
        runner = new SshCommandRunner(servers::find, SshSettings.DEFAULTS);
    }

    @AfterEach
    void stop() throws IOException {
        runner.stop(NODE, "job");
        runner.close();
        servers.close();
    }
}
