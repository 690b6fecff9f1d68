package io.quiesce.app.start;

import io.quiesce.core.basics.DaemonThreads;
import io.quiesce.runbooks.files.DiagramText;
import io.quiesce.runbooks.folder.ProcessFiles;
import io.quiesce.runbooks.folder.RunbookFiles;
import java.nio.file.Path;
import org.bouncycastle.jce.provider.BouncyCastleProvider;
import org.springframework.context.ApplicationContextInitializer;
import org.springframework.context.ConfigurableApplicationContext;

/** Lets another core load classes and fill caches that the start needs later. Nothing depends on its result. */
final class WarmUp implements ApplicationContextInitializer<ConfigurableApplicationContext> {

    @Override
    public void initialize(ConfigurableApplicationContext context) {
        boolean startsLab = context.getEnvironment().getPropertySources().contains(LabWithoutInventory.SETTINGS);
        DaemonThreads.named("warm-up").newThread(() -> run(startsLab)).start();
    }

    private static void run(boolean startsLab) {
        DiagramText.prepare();
        RunbookFiles diagrams = RunbookFiles.diagramsInJar();
        // a starting lab occupies that core, and loads the cryptography itself
        if (!startsLab) {
            var unused = new BouncyCastleProvider();
            ProcessFiles.among(diagrams.texts(), Path.of("processes"));
        }
    }
}
