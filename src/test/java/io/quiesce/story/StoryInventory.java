package io.quiesce.story;

import io.quiesce.run.reload.InventoryOnDisk;
import io.quiesce.run.reload.InventoryPoll;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.springframework.context.ApplicationContextInitializer;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.core.env.MapPropertySource;
import org.springframework.core.env.StandardEnvironment;

/** The inventory file of the stories. Each JVM has a copy, so that a story can rewrite it instead of starting an engine. */
public final class StoryInventory implements ApplicationContextInitializer<ConfigurableApplicationContext> {

    public static final Path FILE = Path.of(
            "target/story-inventory-%d.yml".formatted(ProcessHandle.current().pid()));

    private static final Path SOURCE = Path.of("src/test/resources/story").toAbsolutePath();

    public static final String USUAL = read(SOURCE.resolve("inventory.yml")).replace(" ../", " " + SOURCE + "/../");

    /** A story's {@code @DynamicPropertySource} may name another file. */
    @Override
    public void initialize(ConfigurableApplicationContext context) {
        InventoryOnDisk.write(FILE, USUAL);
        context.getEnvironment()
                .getPropertySources()
                .addAfter(
                        StandardEnvironment.SYSTEM_ENVIRONMENT_PROPERTY_SOURCE_NAME,
                        new MapPropertySource("stories", Map.of("quiesce.inventory", FILE.toString())));
    }

    /** A change counts when two polls agree. */
    static void save(String text, InventoryPoll poll) {
        InventoryOnDisk.write(FILE, text);
        poll.poll();
        poll.poll();
    }

    private static String read(Path file) {
        try {
            return Files.readString(file);
        } catch (IOException unreadable) {
            throw new UncheckedIOException(unreadable);
        }
    }
}
