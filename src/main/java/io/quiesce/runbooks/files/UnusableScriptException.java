package io.quiesce.runbooks.files;

/** Thrown when a script cannot be run as it is. The message is one sentence that names the file. */
public final class UnusableScriptException extends RuntimeException {

    private static final long serialVersionUID = 1L;

    private final String remedy;

    UnusableScriptException(String problem, String remedy) {
        super(problem, null, false, false);
        this.remedy = remedy;
    }

    public String remedy() {
        return remedy;
    }
}
