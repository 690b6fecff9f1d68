package io.quiesce.app.start;

import io.quiesce.app.cli.Cli;
import io.quiesce.app.cli.CliException;
import io.quiesce.app.cli.Console;
import java.time.ZoneId;
import java.util.Map;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.context.event.ApplicationEnvironmentPreparedEvent;
import org.springframework.context.ApplicationListener;

/** Runs a command or the server, depending on the command line. */
public final class Start {

    private Start() {}

    /** @param application the class whose package is the root of Spring's component scan */
    public static void run(Class<?> application, String... args) {
        WorkingFolder.fault().map(CliException::fault).ifPresent(Start::refuse);
        if (args.length > 0 && args[0].equals("lint")) {
            QuickJvm.run(args).ifPresent(System::exit);
        }
        if (NonAsciiJarPath.relaunch(application, args)) {
            return;
        }
        if (Commands.areCalledBy(args)) {
            if (!Commands.isLab(args)) {
                // without Spring, the libraries would log every detail to standard output
                System.setProperty("slf4j.provider", "org.slf4j.helpers.NOP_FallbackServiceProvider");
                System.setProperty("slf4j.internal.verbosity", "WARN");
            }
            System.exit(Commands.run(Console.ofProcess(), args));
        } else {
            try {
                CompilerPause.during(() -> server(application, ServerArguments.of(args)));
            } catch (CliException wrong) {
                refuse(wrong);
            }
        }
    }

    private static void server(Class<?> application, ServerArguments arguments) {
        SpringApplication spring = new SpringApplication(application);
        // the log's date format needs the zone before any bean exists
        spring.setDefaultProperties(
                Map.of("quiesce.zone", ZoneId.systemDefault().getId()));
        spring.addListeners(new OptionCheck(arguments));
        spring.addInitializers(
                new OutOfMemoryExit(),
                new PrivateFiles(),
                new LabWithoutInventory(),
                new DatabaseAddress(),
                new MaskedLog(),
                new JobAcquisitionLogFilter(),
                new VulnerableJava(),
                new WarmUp());
        spring.run(arguments.forSpring().toArray(String[]::new));
    }

    /**
     * Exits the JVM if an option is unknown. Runs when the configuration files are read, and before anything is
     * started.
     */
    private record OptionCheck(ServerArguments arguments)
            implements ApplicationListener<ApplicationEnvironmentPreparedEvent> {
        @Override
        public void onApplicationEvent(ApplicationEnvironmentPreparedEvent event) {
            try {
                SpringSettings.refuseRenamed(event.getEnvironment());
                arguments.requireKnown(event.getEnvironment());
            } catch (CliException wrong) {
                // Spring would log the exception with its stack trace
                refuse(wrong);
            }
        }
    }

    private static void refuse(CliException why) {
        System.exit(Cli.report(Console.ofProcess(), why));
    }
}
