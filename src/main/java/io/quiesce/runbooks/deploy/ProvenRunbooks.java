package io.quiesce.runbooks.deploy;

import io.quiesce.runbooks.files.FileKind;
import io.quiesce.runbooks.files.FileText;
import io.quiesce.runbooks.forms.FormLists;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.springframework.core.io.ClassPathResource;

/**
 * Knows the deployments that the build has checked against every rule, by their digests. A server need not follow all
 * their paths again. {@code ProvenRunbooksTest} keeps the list; an edited file changes the digest, and is checked in full.
 */
final class ProvenRunbooks {

    static final String RESOURCE = "proven-runbooks.txt";

    private static final Set<String> DIGESTS = read();

    private ProvenRunbooks() {}

    static boolean includes(Map<String, FileText> files) {
        return DIGESTS.contains(digest(files));
    }

    /** Leaves out the lists that {@link StartForms} replaces with those of the inventory. */
    static String digest(Map<String, FileText> files) {
        Map<String, String> texts = new HashMap<>();
        files.forEach((name, file) -> texts.put(
                name, FileKind.byName(name) == FileKind.FORM ? FormLists.fillIn(file.text(), List.of()) : file.text()));
        return Digests.digestFiles(texts);
    }

    private static Set<String> read() {
        try {
            return new ClassPathResource(RESOURCE)
                    .getContentAsString(StandardCharsets.UTF_8)
                    .lines()
                    .map(line -> line.split(" ", 2)[0])
                    .collect(Collectors.toSet());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
