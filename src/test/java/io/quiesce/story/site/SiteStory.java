package io.quiesce.story.site;

import io.quiesce.core.facts.Finding;
import io.quiesce.core.facts.FindingSeverity;
import io.quiesce.run.lock.ChildRun;
import io.quiesce.run.plan.Plans;
import io.quiesce.scenario.Desk;
import io.quiesce.scenario.Run;
import io.quiesce.story.SeriesStory;
import io.quiesce.story.StoryRun;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import org.springframework.beans.factory.annotation.Autowired;

/** The base of the stories about the site campus. */
abstract class SiteStory extends SeriesStory<ScriptedSite> {

    static final String SHUTDOWN = "site-shutdown";
    static final String PLAN = "Task_ApprovePlan";
    static final String OFF = "End_SiteIsOff";

    @Autowired
    private Plans plans;

    SiteStory() {
        super(ScriptedSite::new);
    }

    /** Unless a story is about Veritas, the cluster vx has a stack without runbooks, and stays on. */
    @Override
    public String inventory() {
        return super.inventory().replace("stack: vxvm", "stack: tape");
    }

    StoryRun storyOf(String run) {
        String businessKey = jdbc.sql("select business_key_ from act_hi_procinst where id_ = ?")
                .param(run)
                .query(String.class)
                .single();
        return new StoryRun(new Run(port, run, businessKey), port, time, jdbc);
    }

    /** Lets time pass until this cluster has an active run, and returns that. */
    StoryRun runOf(StoryRun site, String cluster) {
        site.until("a run for " + cluster, () -> active(site, cluster).isPresent());
        return storyOf(active(site, cluster).orElseThrow().id());
    }

    private Optional<ChildRun> active(StoryRun site, String cluster) {
        return children(site, false).stream()
                .filter(child -> child.cluster().equals(cluster) && child.endedAt() == null)
                .findFirst();
    }

    List<String> lockedClusters() {
        return jdbc.sql("select distinct cluster from lease order by cluster")
                .query(String.class)
                .list();
    }

    List<String> tasksOfChildren(StoryRun site) {
        return site.column(
                "select task_def_key_ from act_hi_taskinst join child_run on child_id = root_proc_inst_id_ where parent_id = ?");
    }

    String page(String path) {
        return new String(new Desk(port, "operator").file(path), StandardCharsets.UTF_8);
    }

    /** The codes of the warnings in the run's plan. */
    List<String> warnings(StoryRun run) {
        return plans.find(run.id()).orElseThrow().findings().stream()
                .filter(finding -> finding.severity() == FindingSeverity.NEEDS_CONSENT)
                .map(Finding::code)
                .toList();
    }
}
