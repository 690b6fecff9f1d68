package io.quiesce.runbooks.rules.model;

import com.fasterxml.jackson.core.JsonProcessingException;

/** Builds the violation messages of {@link ReadFiles}. */
final class FileSentences {

    private static final String SAVE_IT = "Open and save it in Camunda Modeler.";

    private FileSentences() {}

    static Violation foreignEngine(String file, String engine) {
        return new Violation(
                file,
                Rule.UNREADABLE_FILE,
                "The diagram is made for %s, so this engine cannot read its steps, forms and settings."
                        .formatted(engine),
                "Draw it in Camunda Modeler as a diagram for Camunda 7.");
    }

    static Violation documentType(String file) {
        return new Violation(
                file,
                Rule.UNREADABLE_FILE,
                "It has a document type (<!DOCTYPE …>), which could make Quiesce load other files.",
                "Delete the document type.");
    }

    static Violation noDiagram(String file, RuntimeException broken) {
        return new Violation(
                file, Rule.UNREADABLE_FILE, "This is not a BPMN diagram: " + causeOf(broken) + ".", SAVE_IT);
    }

    static Violation processWithoutId(String file) {
        return new Violation(
                file, Rule.UNREADABLE_FILE, "There is a process without an id.", "Give it an id in Camunda Modeler.");
    }

    static Violation executableUnsaid(String file, String id) {
        return new Violation(
                file,
                id,
                Rule.UNREADABLE_FILE,
                "The process does not say whether it is executable: the engine"
                        + " would ignore it now, but load it after a restart.",
                "Set 'Executable' of the process, or of its pool; if it is only documentation, clear it again.");
    }

    static Violation duplicateProcess(String file, String id, String otherFile) {
        return new Violation(
                file,
                id,
                Rule.UNREADABLE_FILE,
                "The file %s also contains a process with this id.".formatted(otherFile),
                "Leave one of them out, or give one another id.");
    }

    static Violation elementsWithoutId(String file, String id) {
        return new Violation(
                file, id, Rule.UNREADABLE_FILE, "There are elements without an id in this process.", SAVE_IT);
    }

    static Violation formWithoutId(String file) {
        return new Violation(
                file,
                Rule.UNREADABLE_FILE,
                "This is not a form with an id.",
                "Create it with Camunda Modeler as a form.");
    }

    static Violation noForm(String file, JsonProcessingException broken) {
        return new Violation(
                file,
                Rule.UNREADABLE_FILE,
                "This is not a valid form, at line %d: %s."
                        .formatted(broken.getLocation().getLineNr(), broken.getOriginalMessage()),
                SAVE_IT);
    }

    private static String causeOf(Throwable broken) {
        Throwable cause = broken;
        while (cause.getCause() != null) {
            cause = cause.getCause();
        }
        return String.valueOf(cause.getMessage());
    }
}
