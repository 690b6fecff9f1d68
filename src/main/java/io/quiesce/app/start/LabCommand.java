package io.quiesce.app.start;

import io.quiesce.app.cli.CliException;
import io.quiesce.app.cli.Console;
import io.quiesce.app.cli.Exit;
import io.quiesce.lab.Lab;
import io.quiesce.lab.LabMain;
import io.quiesce.lab.LabOptions;
import io.quiesce.lab.state.LabException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.Callable;
import org.springframework.context.ApplicationContext;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

@Command(
        name = LabCommand.NAME,
        description = {
            "Run only the simulated hosts, until Ctrl-C.",
            "Prints the inventory with which a server or a command reaches them."
        })
final class LabCommand implements Callable<Integer> {

    static final String NAME = "lab";

    private static final int MAX_PORT = 65_535;

    private final Console console;

    @Option(names = "--directory", paramLabel = "FOLDER", description = "Where the lab keeps its state. Default: lab.")
    private Path directory = Path.of("lab");

    @Option(
            names = "--port",
            paramLabel = "PORT",
            description = "The port of the lab's page, on loopback. Default: 8081.")
    private int port = 8081;

    @Option(names = "--pace", paramLabel = "FACTOR", description = "Multiplies the hosts' delays. Default: 1.0.")
    private double pace = 1.0;

    private record Started(String page, String inventory, String knownHosts) {}

    LabCommand(Console console) {
        this.console = console;
    }

    @Override
    public Integer call() throws IOException, InterruptedException {
        ApplicationContext context = start();
        Lab lab = context.getBean(Lab.class);
        String page = "http://127.0.0.1:" + context.getEnvironment().getProperty("local.server.port") + "/lab";
        console.line("This is a lab: its clusters are simulated. Its page: ", page);
        for (Path file : List.of(lab.inventory(), lab.knownHosts())) {
            console.line();
            console.line("# ", file);
            console.lines(Files.readString(file).stripTrailing());
        }
        console.document(
                new Started(page, lab.inventory().toString(), lab.knownHosts().toString()));

        // a signal ends the process, and Spring then closes the lab
        Thread.currentThread().join();
        return Exit.OK;
    }

    private ApplicationContext start() {
        if (port < 0 || port > MAX_PORT) {
            throw CliException.usage("--port is %d, expected 0 to %d.".formatted(port, MAX_PORT));
        }
        try {
            return LabMain.start(directory, new LabOptions(pace), port);
        } catch (LabException e) {
            throw CliException.fault(String.valueOf(e.getMessage()));
        } catch (IllegalArgumentException e) {
            throw CliException.usage(String.valueOf(e.getMessage()));
        }
    }
}
