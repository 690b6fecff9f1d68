package io.quiesce.support;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** The committed files that tests generate. {@link #COMMAND} runs each test that asks {@link #isRequested} or compares a file here. */
public final class Generated {

    public static final String COMMAND = ".ci/regenerate";

    private Generated() {}

    public static boolean isRequested() {
        return Boolean.getBoolean("regenerate");
    }

    /** Writes the file first if that is requested. */
    public static void assertCurrent(Path file, String text) throws IOException {
        if (isRequested()) {
            Files.writeString(file, text);
        }
        assertThat(file).as(outOfDate(file)).hasContent(text);
    }

    public static String outOfDate(Path file) {
        return "%s is out of date; run %s".formatted(file, COMMAND);
    }
}
