package io.quiesce.app.start;

import io.quiesce.core.basics.DaemonThreads;
import io.quiesce.lab.Lab;
import io.quiesce.lab.LabOptions;
import io.quiesce.lab.LabWeb;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import org.springframework.context.ApplicationContextInitializer;
import org.springframework.context.support.GenericApplicationContext;
import org.springframework.core.env.ConfigurableEnvironment;
import org.springframework.core.env.MapPropertySource;

/**
 * Starts the lab when no inventory is configured and the working directory has none. The lab hands over only files. The
 * rest of the application does not know that the nodes are simulated.
 */
final class LabWithoutInventory implements ApplicationContextInitializer<GenericApplicationContext> {

    /** The property source that exists only if this class has started a lab. */
    static final String SETTINGS = "lab";

    /** A simulated node goes down or comes up within seconds. */
    private static final Map<String, Object> SHORT_TIMEOUTS = Map.of(
            "quiesce.drain.stuck-after",
            "30s",
            "quiesce.drain.down-within",
            "45s",
            "quiesce.start.answer-within",
            "2m",
            "quiesce.vxvm.done-within",
            "1m",
            // the nodes share the processors of this machine
            "quiesce.schedule.at-once",
            "1");

    @Override
    public void initialize(GenericApplicationContext context) {
        ConfigurableEnvironment environment = context.getEnvironment();
        if (environment.containsProperty("quiesce.inventory") || Files.exists(Path.of("inventory.yml"))) {
            return;
        }
        Path directory = Path.of(environment.getProperty("quiesce.lab-directory", "data/lab"));
        LabOptions options = new LabOptions(environment.getProperty("quiesce.lab-pace", Double.class, 1.0));
        FutureTask<Lab> starting = new FutureTask<>(() -> Lab.start(directory, options));
        DaemonThreads.named("lab-start").newThread(starting).start();
        // listen on loopback only, because the lab's passwords are public
        Map<String, Object> enforced = new HashMap<>(Map.of("quiesce.lab", "true", "server.address", "127.0.0.1"));
        environment.getPropertySources().addFirst(new MapPropertySource(SETTINGS, enforced));
        environment.getPropertySources().addLast(new MapPropertySource("lab patience", SHORT_TIMEOUTS));
        // the lab starts while Spring scans its classes, and is there before the first bean is created
        context.addBeanFactoryPostProcessor(beans ->
                enforced.put("quiesce.inventory", join(starting).inventory().toString()));
        context.registerBean(Lab.class, () -> join(starting));
        context.registerBean(LabWeb.class);
    }

    private static Lab join(Future<Lab> starting) {
        try {
            return starting.get();
        } catch (ExecutionException e) {
            throw e.getCause() instanceof RuntimeException failure ? failure : new IllegalStateException(e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException(e);
        }
    }
}
