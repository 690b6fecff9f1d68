package io.quiesce.runbooks.refusals;

import org.camunda.bpm.engine.ProcessEngineException;

/** A person's answer does not count. The task stays; the message says what was expected. */
public final class DecisionRefused extends ProcessEngineException implements Refusal {

    private static final long serialVersionUID = 1L;

    private final String brief;
    private final String run;

    public DecisionRefused(String sentence) {
        this(sentence, "", "");
    }

    /** @param brief see {@link Refusal#brief()} */
    public DecisionRefused(String sentence, String brief) {
        this(sentence, brief, "");
    }

    private DecisionRefused(String sentence, String brief, String run) {
        super(sentence);
        this.brief = brief;
        this.run = run;
    }

    /** Returns a copy that names the run. Rules throw the exception without one. */
    public DecisionRefused in(String runId) {
        return new DecisionRefused(String.valueOf(getMessage()), brief, runId);
    }

    @Override
    public String brief() {
        return brief;
    }

    @Override
    public String run() {
        return run;
    }
}
