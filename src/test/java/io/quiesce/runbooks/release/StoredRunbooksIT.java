package io.quiesce.runbooks.release;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.InstanceOfAssertFactories.STRING;

import io.quiesce.core.basics.Notifier;
import io.quiesce.runbooks.rules.DeploymentRules;
import io.quiesce.story.RedrawnRunbooks;
import io.quiesce.story.Story;
import io.quiesce.story.scripted.ScriptedHosts;
import io.quiesce.support.Part;
import java.util.HashMap;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.context.ApplicationContext;
import org.springframework.transaction.support.TransactionTemplate;

@Tag(Part.STORIES)
class StoredRunbooksIT extends Story<ScriptedHosts> {

    private static final String SHUTDOWN = "hosts-shutdown";

    @Autowired
    private ApplicationContext beans;

    StoredRunbooksIT() {
        super(ScriptedHosts::new);
    }

    @Test
    void eachStartOfTheServerNotifiesOfARefusedVersionUnderTheSameSubject() {
        RedrawnRunbooks runbooks = new RedrawnRunbooks(beans);
        Map<String, String> sent = new HashMap<>();
        Notifier notifier = (subject, groups, what, detail, page) ->
                sent.put(subject, String.join(" | ", groups.toString(), what, detail, page));
        try {
            runbooks.store(RedrawnRunbooks.redraw(SHUTDOWN, SHUTDOWN, RedrawnRunbooks.deleteArrowFrom("Call_Hosts")));

            startServer(notifier);
            startServer(notifier);
        } finally {
            runbooks.removeAll();
        }

        assertThat(sent.values())
                .filteredOn(text -> text.endsWith("runbooks/" + SHUTDOWN))
                .singleElement(STRING)
                .contains("editor", "The runbook hosts-shutdown cannot be started", "No arrow", "subfolder 'shipped'");
    }

    private void startServer(Notifier notifier) {
        new StoredRunbooks(
                        beans.getBean(DeploymentRules.class),
                        beans.getBean(RunbookVersions.class),
                        beans.getBean(EditedRunbooks.class),
                        notifier,
                        beans.getBean(TransactionTemplate.class))
                .checkAll();
    }
}
