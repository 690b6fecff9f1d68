package io.quiesce.runbooks.folder;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.TreeMap;
import org.springframework.core.io.Resource;
import org.springframework.core.io.support.PathMatchingResourcePatternResolver;

/** The element templates for Camunda Modeler, which the jar contains. */
public final class ModelerTemplates {

    /** The Modeler looks for this folder beside a diagram, and in each folder above it. */
    public static final String FOLDER = ".camunda/element-templates";

    private ModelerTemplates() {}

    /** Returns the text of each file, by its path in an editor's folder. */
    public static Map<String, String> read() throws IOException {
        Map<String, String> files = new TreeMap<>();
        for (Resource file :
                new PathMatchingResourcePatternResolver().getResources("classpath*:/element-templates/*.json")) {
            files.put(FOLDER + "/" + file.getFilename(), file.getContentAsString(StandardCharsets.UTF_8));
        }
        return files;
    }
}
