package io.quiesce.story.programs;

import io.quiesce.manual.Page;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** The examples in a section of the manual. */
record Manual(String page, String heading) {

    private static final Pattern FILE = Pattern.compile("(?ms)`(scripts/[\\w/.-]+)`[^\n]*\n\n```\\w+\n(.*?)^```");

    private String text() throws IOException {
        return Page.read(Path.of("docs", page)).section(heading);
    }

    /** Returns the first block of YAML, with the addresses of loopback. */
    String inventory() throws IOException {
        return text().split("```yaml\n")[1]
                .split("```")[0]
                .replaceAll("192\\.0\\.2\\.(\\d)", "127.0.0.1, port: 1019$1");
    }

    /** Returns each block under the file name that the paragraph before it gives. */
    Map<String, String> files() throws IOException {
        return FILE.matcher(text()).results().collect(Collectors.toMap(file -> file.group(1), file -> file.group(2)));
    }
}
