package io.quiesce.web.pages;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.quiesce.runbooks.deploy.DeployedFile;
import io.quiesce.runbooks.deploy.DeployedVersion;
import io.quiesce.runbooks.files.FileKind;
import io.quiesce.runbooks.folder.FileSet;
import io.quiesce.runbooks.folder.ModelerTemplates;
import io.quiesce.runbooks.folder.RunbookFile;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;

/**
 * Packs a version of a runbook as a folder for Camunda Modeler. Its top level has only what must be deployed. The shipped
 * files lie in a subfolder, which a watched folder ignores, so that they keep following upgrades.
 */
record RunbookArchive(DeployedVersion version, List<DeployedFile> files, FileSet shipped) {

    private static final String README = """
            %s, version %s

            1. Open the diagram in Camunda Modeler. The templates are in .camunda.
            2. Edit it, and deploy it to /engine-rest on your Quiesce server. Under
               "Include additional files", add every other diagram, form and script
               that is outside "shipped". Quiesce supplies the rest.
            3. Try it with a plan-only run, from its page under Runbooks.

            "shipped" has the files as this release of Quiesce ships them. To change
            a phase, form or script, copy it from there into this folder first.
            """;

    String fileName() {
        return safePath(version.runbook()) + "-v" + version.number() + ".zip";
    }

    byte[] toZip() throws IOException {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (ZipOutputStream zip = new ZipOutputStream(bytes)) {
            for (Map.Entry<String, String> entry : entries().entrySet()) {
                zip.putNextEntry(new ZipEntry(safePath(version.runbook()) + "/" + entry.getKey()));
                zip.write(entry.getValue().getBytes(UTF_8));
            }
        }
        return bytes.toByteArray();
    }

    private Map<String, String> entries() throws IOException {
        Map<String, String> entries = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
        entries.putAll(ModelerTemplates.read());
        entries.put("README.txt", README.formatted(version.runbook(), version.number()));
        for (DeployedFile deployed : files) {
            RunbookFile file = deployed.file();
            Optional<RunbookFile> original = shipped.find(file.kind(), file.id());
            original.ifPresent(found -> entries.put("shipped/" + safePath(found.path()), found.text()));
            boolean isMainDiagram = file.kind() == FileKind.DIAGRAM && file.id().equals(version.runbook());
            if (isMainDiagram || deployed.isOwn() || original.isEmpty()) {
                String path = safePath(file.path());
                // files from different folders of a deployment may share a name
                while (!entries.getOrDefault(path, file.text()).equals(file.text())) {
                    path = "_" + path;
                }
                entries.put(path, file.text());
            }
        }
        return entries;
    }

    /** Sanitises a path that an editor chose, so that it cannot escape the folder on any operating system. */
    private static String safePath(String path) {
        return path.replaceAll("[^\\p{L}\\p{N}_ ./-]|(?<![^/])[. /]", "_");
    }
}
