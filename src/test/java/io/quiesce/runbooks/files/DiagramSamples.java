package io.quiesce.runbooks.files;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.Named;

/** Valid and invalid diagrams, on which our parsers must agree with Camunda's. */
public final class DiagramSamples {

    private DiagramSamples() {}

    public static Stream<Named<String>> all() {
        String valid = read("processes/open-vstorage-shutdown.bpmn");
        return Stream.of(
                Named.of("a runbook", valid),
                Named.of("a phase", read("processes/wait-until.bpmn")),
                Named.of("an unknown element", valid.replace("</bpmn:process>", "<bpmn:other/></bpmn:process>")),
                Named.of("a wrong value", valid.replace("isExecutable=\"true\"", "isExecutable=\"perhaps\"")),
                Named.of("a flow to nowhere", valid.replaceFirst("targetRef=\"\\w+\"", "targetRef=\"Nowhere\"")),
                Named.of(
                        "an id twice",
                        valid.replace("</bpmn:process>", "<bpmn:task id='T'/><bpmn:task id='T'/></bpmn:process>")),
                Named.of("a document type", valid.replace("<bpmn:definitions ", "<!DOCTYPE d []><bpmn:definitions ")),
                Named.of("half a file", valid.substring(0, valid.length() / 2)),
                Named.of("other XML", "<other/>"));
    }

    private static String read(String file) {
        try {
            return Files.readString(Path.of(file));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
