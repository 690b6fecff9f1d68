package io.quiesce.app.start;

import java.lang.management.ManagementFactory;
import java.util.List;
import java.util.Set;
import org.slf4j.LoggerFactory;
import org.springframework.context.ApplicationContextInitializer;
import org.springframework.context.ConfigurableApplicationContext;

/** Warns at the start if this Java has CVE-2026-114938, which a stranger can reach through the header of a login. */
final class VulnerableJava implements ApplicationContextInitializer<ConfigurableApplicationContext> {

    static final String WORKAROUND = "-XX:-UseBASE64Intrinsics";

    /**
     * The first fixed version of each Java release. The releases between them got no fix. See
     * src/notices/ADVISORIES.md.
     */
    private static final List<String> FIXED = List.of("25.0.5.1", "27.0.1.1");

    private static final int LAST_AFFECTED_LINE = 27;

    @Override
    public void initialize(ConfigurableApplicationContext context) {
        if (isExposed(
                Runtime.version(),
                System.getProperty("os.arch", ""),
                ManagementFactory.getRuntimeMXBean().getInputArguments())) {
            LoggerFactory.getLogger(VulnerableJava.class)
                    .warn(
                            "Java {} has CVE-2026-114938, which allows code execution without a login on processors with AVX-512 VBMI."
                                    + " Update Java (fixed in {}), or start it with {}.",
                            Runtime.version(),
                            String.join(", ", FIXED),
                            WORKAROUND);
        }
    }

    static boolean isExposed(Runtime.Version java, String architecture, List<String> options) {
        boolean isFixed = java.feature() > LAST_AFFECTED_LINE
                || FIXED.stream()
                        .map(Runtime.Version::parse)
                        .anyMatch(fix -> fix.feature() == java.feature() && java.compareTo(fix) >= 0);
        return !isFixed && Set.of("amd64", "x86_64").contains(architecture) && !options.contains(WORKAROUND);
    }
}
