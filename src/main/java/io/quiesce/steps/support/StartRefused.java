package io.quiesce.steps.support;

import io.quiesce.runbooks.refusals.Refusal;
import org.camunda.bpm.engine.ProcessEngineException;
import org.camunda.bpm.engine.repository.ProcessDefinition;

/** Thrown to refuse the start of a run. Nothing is left behind; the message says what was expected. */
public final class StartRefused extends ProcessEngineException implements Refusal {

    private static final long serialVersionUID = 1L;

    private final String requestDescription;

    public StartRefused(String sentence) {
        super(sentence);
        this.requestDescription = "";
    }

    public StartRefused(String sentence, ProcessDefinition runbook, String cluster) {
        super(sentence);
        this.requestDescription = "%s, %s".formatted(runbook.getName(), cluster);
    }

    @Override
    public String requestDescription() {
        return requestDescription;
    }
}
