package io.quiesce.steps.support;

import io.quiesce.runbooks.refusals.Refusal;
import org.camunda.bpm.engine.ProcessEngineException;
import org.camunda.bpm.engine.repository.ProcessDefinition;

/** Thrown to refuse the start of a run. Nothing is left behind; the message says what was expected. */
public final class StartRefused extends ProcessEngineException implements Refusal {

    private static final long serialVersionUID = 1L;

    private final String requestDescription;
    private final boolean forLock;

    public StartRefused(String sentence) {
        super(sentence);
        this.requestDescription = "";
        this.forLock = false;
    }

    public StartRefused(String sentence, ProcessDefinition runbook, String cluster) {
        this(sentence, runbook, cluster, false);
    }

    private StartRefused(String sentence, ProcessDefinition runbook, String cluster, boolean forLock) {
        super(sentence);
        this.forLock = forLock;
        this.requestDescription = "%s, %s".formatted(runbook.getName(), cluster);
    }

    public static StartRefused forLock(String sentence, ProcessDefinition runbook, String cluster) {
        return new StartRefused(sentence, runbook, cluster, true);
    }

    @Override
    public boolean isForLock() {
        return forLock;
    }

    @Override
    public String requestDescription() {
        return requestDescription;
    }
}
