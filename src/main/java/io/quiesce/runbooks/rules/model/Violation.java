package io.quiesce.runbooks.rules.model;

import java.util.List;

/**
 * One place where a deployment breaks a rule.
 *
 * @param file the resource, as it is named in the deployment
 * @param element the id of the diagram element, the form field, or the whole process or form; empty if the violation
 *     has no such place, as in an unreadable file
 * @param problem a sentence that says what is wrong
 * @param remedy a sentence that says what to do
 */
public record Violation(String file, String element, Rule rule, String problem, String remedy) {

    /** A violation by the file as a whole. */
    public Violation(String file, Rule rule, String problem, String remedy) {
        this(file, "", rule, problem, remedy);
    }

    public boolean isAt(String otherFile, String otherElement) {
        return file.equals(otherFile) && element.equals(otherElement);
    }

    /** Returns the file and the element, as a key. */
    public List<String> place() {
        return List.of(file, element);
    }
}
