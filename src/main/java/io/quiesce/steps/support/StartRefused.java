package io.quiesce.steps.support;

import io.quiesce.runbooks.refusals.Refusal;
import org.camunda.bpm.engine.ProcessEngineException;
import org.camunda.bpm.engine.repository.ProcessDefinition;

/** Thrown to refuse the start of a run. Nothing is left behind; the message says what was expected. */
public final class StartRefused extends ProcessEngineException implements Refusal {

    private static final long serialVersionUID = 1L;

    private enum Obstacle {
        REQUEST,
        LOCK,
        GROUPS
    }

    private final String requestDescription;
    private final String cluster;
    private final Obstacle obstacle;

    public StartRefused(String sentence) {
        super(sentence);
        this.requestDescription = "";
        this.cluster = "";
        this.obstacle = Obstacle.REQUEST;
    }

    public StartRefused(String sentence, ProcessDefinition runbook, String cluster) {
        this(sentence, runbook, cluster, Obstacle.REQUEST);
    }

    private StartRefused(String sentence, ProcessDefinition runbook, String cluster, Obstacle obstacle) {
        super(sentence);
        this.cluster = cluster;
        this.obstacle = obstacle;
        this.requestDescription = "%s, %s".formatted(runbook.getName(), cluster);
    }

    public static StartRefused forLock(String sentence, ProcessDefinition runbook, String cluster) {
        return new StartRefused(sentence, runbook, cluster, Obstacle.LOCK);
    }

    public static StartRefused forGroups(String sentence, ProcessDefinition runbook, String cluster) {
        return new StartRefused(sentence, runbook, cluster, Obstacle.GROUPS);
    }

    @Override
    public String cluster() {
        return cluster;
    }

    @Override
    public boolean isForLock() {
        return obstacle == Obstacle.LOCK;
    }

    @Override
    public boolean isForGroups() {
        return obstacle == Obstacle.GROUPS;
    }

    @Override
    public String requestDescription() {
        return requestDescription;
    }
}
