package io.quiesce.steps;

import io.quiesce.runbooks.ForWhoeverAsked;
import org.camunda.bpm.engine.ProcessEngineException;

/** Thrown to refuse the start of a run. Nothing is left behind; the message says what was expected. */
public final class StartRefused extends ProcessEngineException implements ForWhoeverAsked {

    private static final long serialVersionUID = 1L;

    private final String wanted;

    StartRefused(String sentence) {
        this(sentence, "");
    }

    private StartRefused(String sentence, String wanted) {
        super(sentence);
        this.wanted = wanted;
    }

    /** Returns a copy that also names the runbook and the cluster. */
    StartRefused of(String runbook, String cluster) {
        return new StartRefused(String.valueOf(getMessage()), "%s, %s".formatted(runbook, cluster));
    }

    @Override
    public String wanted() {
        return wanted;
    }
}
