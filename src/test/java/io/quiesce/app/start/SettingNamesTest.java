package io.quiesce.app.start;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.RecordComponent;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.springframework.boot.context.properties.ConfigurationProperties;

class SettingNamesTest {

    private static final Path SOURCES = Path.of("src/main/java");

    private static final Pattern READ_BY_NAME =
            Pattern.compile("(?:\\$\\{|[a-z]Property\\(\\s*\")(quiesce\\.[a-z.-]+)");

    /** A setting that is missing from the list would be refused on the command line. */
    @Test
    void listsExactlyTheSettingsThatTheCodeReads() throws Exception {
        Set<String> read = new TreeSet<>();
        for (Path file : sources()) {
            String source = Files.readString(file);
            READ_BY_NAME.matcher(source).results().forEach(found -> read.add(found.group(1)));
            if (source.contains("@ConfigurationProperties(")) {
                Class<?> settings = Class.forName(
                        SOURCES.relativize(file).toString().replace(".java", "").replace('/', '.'));
                addNames(settings.getAnnotation(ConfigurationProperties.class).value(), settings, read);
            }
        }

        assertThat(SettingNames.OURS).containsExactlyInAnyOrderElementsOf(read);
    }

    private static void addNames(String prefix, Class<?> settings, Set<String> names) {
        for (RecordComponent part : settings.getRecordComponents()) {
            String name =
                    prefix + "." + part.getName().replaceAll("[A-Z]", "-$0").toLowerCase(Locale.ROOT);
            if (part.getType() == Map.class) {
                ParameterizedType map = (ParameterizedType) part.getGenericType();
                addNames(name + ".GROUP", (Class<?>) map.getActualTypeArguments()[1], names);
            } else {
                names.add(name);
            }
        }
    }

    private static Iterable<Path> sources() throws IOException {
        try (Stream<Path> files = Files.walk(SOURCES)) {
            return files.filter(Files::isRegularFile).toList();
        }
    }
}
