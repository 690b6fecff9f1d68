package io.quiesce.story;

import io.quiesce.runbooks.Sketch;
import io.quiesce.runbooks.folder.Shipped;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.camunda.bpm.engine.RepositoryService;
import org.camunda.bpm.engine.repository.DeploymentBuilder;
import org.springframework.context.ApplicationContext;

/** Deploys edits of shipped runbooks under their own ids, and removes them after the story. */
public final class RedrawnRunbooks {

    private final RepositoryService repository;
    private final SwitchableRules rules;
    private final List<String> deployments = new ArrayList<>();

    public RedrawnRunbooks(ApplicationContext beans) {
        this.repository = beans.getBean(RepositoryService.class);
        this.rules = beans.getBean(SwitchableRules.class);
    }

    /** Returns the files of a runbook in which one diagram is changed. */
    public static Map<String, String> redraw(String runbook, String process, Consumer<Sketch> edit) {
        return Shipped.edited(Shipped.runbook(runbook), "processes/" + process + ".bpmn", text -> {
            Sketch sketch = Sketch.of(text);
            edit.accept(sketch);
            return sketch.text();
        });
    }

    public static Consumer<Sketch> deleteArrowFrom(String element) {
        return sketch -> Sketch.delete(sketch.out(sketch.byId(element)).get(0));
    }

    public static Consumer<Sketch> leadArrowFrom(String element, String target) {
        return sketch -> sketch.lead(sketch.out(sketch.byId(element)).get(0), sketch.byId(target));
    }

    /** Deploys as release 1.4.0 did. Today's rules apply to each start. */
    public void store(Map<String, String> files) {
        deployUnchecked(files);
        rules.checkArrows(true);
    }

    /** Leaves the rules about arrows off for the rest of the story. */
    public void deployUnchecked(Map<String, String> files) {
        rules.checkArrows(false);
        deploy(files);
    }

    /** @throws DeploymentRefusedException if the files break a rule */
    public void deploy(Map<String, String> files) {
        DeploymentBuilder deployment = repository.createDeployment().name("redrawn");
        files.forEach(deployment::addString);
        deployments.add(deployment.deploy().getId());
    }

    /** Also deletes their runs. */
    public void removeAll() {
        rules.checkArrows(true);
        deployments.forEach(id -> repository.deleteDeployment(id, true, true));
    }
}
