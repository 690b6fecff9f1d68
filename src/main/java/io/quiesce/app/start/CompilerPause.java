package io.quiesce.app.start;

import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import javax.management.JMException;
import javax.management.JMRuntimeException;
import javax.management.ObjectName;

/**
 * Keeps the JVM's optimising compiler off until the server is ready. It would take 40 % of the start's processor time,
 * for code that mostly runs once. A jar cannot carry options for the JVM, so this uses a compiler directive.
 */
final class CompilerPause {

    /** The first match counts. Searching and hashing stay with the compiler, which has special instructions for them. */
    private static final String DIRECTIVE = """
            [{match: ["java/lang/String.indexOf", "java/lang/String.toCharArray", "sun/security/provider/SHA2.implCompress"],
              c2: {Exclude: false}},
             {match: "*.*", c2: {Exclude: true}}]""";

    private CompilerPause() {}

    static void during(Runnable start) {
        boolean hasCompiler =
                !ManagementFactory.getRuntimeMXBean().getInputArguments().contains("-XX:TieredStopAtLevel=1");
        boolean isOff = hasCompiler && switchOff();
        try {
            start.run();
        } finally {
            if (isOff) {
                // each call removes one of the two directives
                diagnose("compilerDirectivesRemove");
                diagnose("compilerDirectivesRemove");
            }
        }
    }

    private static boolean switchOff() {
        try {
            Path file = Files.writeString(Files.createTempFile("quiesce", ".json"), DIRECTIVE);
            try {
                return diagnose("compilerDirectivesAdd", file.toString());
            } finally {
                Files.delete(file);
            }
        } catch (IOException noTemporaryFile) {
            return false;
        }
    }

    /** Returns false on a JVM that lacks the command. The start is then only slower. */
    private static boolean diagnose(String command, String... arguments) {
        try {
            ManagementFactory.getPlatformMBeanServer()
                    .invoke(
                            new ObjectName("com.sun.management:type=DiagnosticCommand"),
                            command,
                            new Object[] {arguments},
                            new String[] {String[].class.getName()});
            return true;
        } catch (JMException | JMRuntimeException unsupported) {
            return false;
        }
    }
}
