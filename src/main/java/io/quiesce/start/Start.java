package io.quiesce.start;

import io.quiesce.cli.Console;
import io.quiesce.lab.LabMain;
import io.quiesce.lab.state.LabFailure;
import java.time.ZoneId;
import java.util.Arrays;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.springframework.boot.SpringApplication;

/** Starts the application or the lab alone, depending on the command line. */
public final class Start {

    private static final Set<String> SWITCHES = Set.of("--quiesce.reset-admin", "--quiesce.lab-database");

    private Start() {}

    /**
     * Runs the application, or the lab alone if the first argument is {@code lab}.
     *
     * @param application the class whose package is the root of Spring's component scan
     */
    public static void run(Class<?> application, String... args) {
        WorkingFolder.fault().ifPresent(Start::refuse);
        if (args.length > 0 && args[0].equals("lab")) {
            lab(Arrays.copyOfRange(args, 1, args.length));
            return;
        }
        if (args.length > 0
                && (Commands.names().contains(args[0])
                        || Set.of("--help", "--version").contains(args[0]))) {
            // without Spring, the libraries would log every detail to standard output
            System.setProperty("slf4j.provider", "org.slf4j.helpers.NOP_FallbackServiceProvider");
            System.setProperty("slf4j.internal.verbosity", "WARN");
            System.exit(Commands.run(Console.ofProcess(), args));
        }
        SpringApplication spring = new SpringApplication(application);
        // the log's date format needs the zone before any bean exists
        spring.setDefaultProperties(
                Map.of("quiesce.zone", ZoneId.systemDefault().getId()));
        spring.addInitializers(
                new OutOfMemoryExit(),
                new PrivateFiles(),
                new LabWithoutInventory(),
                new DatabaseAddress(),
                new RepeatedTrouble());
        spring.run(Stream.of(args).map(Start::spelledOut).toArray(String[]::new));
    }

    /** Appends {@code =true} to a bare switch. Spring would read the switch as an empty string, not as true. */
    static String spelledOut(String argument) {
        return SWITCHES.contains(argument) ? argument + "=true" : argument;
    }

    private static void lab(String[] args) {
        try {
            LabMain.run(args);
        } catch (LabFailure | IllegalArgumentException e) {
            refuse(String.valueOf(e.getMessage()));
        }
    }

    private static void refuse(String why) {
        System.err.println(why);
        System.exit(1);
    }
}
