package io.quiesce.automation.silences;

import static org.assertj.core.api.Assertions.assertThat;

import io.quiesce.story.StatusStory;
import io.quiesce.story.StoryRun;
import io.quiesce.story.scripted.ScriptedHosts;
import io.quiesce.support.Part;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.web.server.LocalServerPort;
import org.springframework.context.ApplicationContext;
import org.springframework.context.annotation.AnnotationConfigApplicationContext;

@Tag(Part.STORIES)
class SilenceStoriesIT extends StatusStory<ScriptedHosts> {

    private static final Duration LASTS = Duration.ofMinutes(5);
    private static final Duration DAY = Duration.ofDays(1);

    @Autowired
    private SilenceRows rows;

    @LocalServerPort
    private int port;

    SilenceStoriesIT() {
        super(ScriptedHosts::new);
    }

    @Test
    void theSilenceOfAHostThatBootsByItselfEnds(ApplicationContext beans) throws Exception {
        StoryRun shutdown = start("hosts-shutdown").approve();
        shutdown.endsAt("End_HostsAreOff");
        settle();
        // a silence without an id ends without a request to Alertmanager
        hosts.nodes().forEach(node -> rows.assign("hosts", node, shutdown.id(), hosts.timeOn(node)));
        rows.findAll()
                .forEach(row -> rows.save(row, shutdown.id(), "", row.endsAt().plus(DAY), true));
        try (var withSilences = new AnnotationConfigApplicationContext()) {
            withSilences.getBeanFactory().setParentBeanFactory(beans.getAutowireCapableBeanFactory());
            withSilences.registerBean(
                    "settings",
                    SilenceSettings.class,
                    () -> new SilenceSettings("http://127.0.0.1:" + port, LASTS, DAY),
                    bean -> bean.setPrimary(true));
            withSilences.register(SilenceKeeper.class);
            withSilences.refresh();
            SilenceKeeper keeper = withSilences.getBean(SilenceKeeper.class);
            keeper.startReconciling().get();
            assertThat(status.beingChecked()).isEmpty();

            hosts.switchOnByHand("db-1");
            time.pass(LASTS.plusSeconds(1));
            keeper.startReconciling().get();
            settle();
            keeper.startReconciling().get();

            assertThat(rows.findAll()).extracting(Silence::node).containsExactly("db-2");
        } finally {
            rows.findAll().forEach(rows::remove);
        }
    }
}
