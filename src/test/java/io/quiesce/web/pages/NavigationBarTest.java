package io.quiesce.web.pages;

import static org.assertj.core.api.Assertions.assertThat;

import io.quiesce.web.pages.NavigationBar.Link;
import io.quiesce.web.visitor.Visitor;
import java.util.Set;
import org.junit.jupiter.api.Test;

class NavigationBarTest {

    @Test
    void marksThePageThatIsShownAndCountsTheQuestions() {
        NavigationBar bar =
                NavigationBar.of(new Visitor("olga", Set.of("operator")), "tasklist"::equals, 2, "/runs/4711");

        assertThat(bar.pages())
                .containsExactly(
                        new Link("Clusters", "/", false, 0),
                        new Link("Runs", "/runs", true, 0),
                        new Link("Questions", "/questions", false, 2),
                        new Link("Runbooks", "/runbooks", false, 0));
        assertThat(bar.applications()).extracting(Link::label).containsExactly("Tasklist");
    }

    @Test
    void leadsAnAuditorToTheAuditLog() {
        NavigationBar bar = NavigationBar.of(new Visitor("aude", Set.of("auditor")), "cockpit"::equals, 0, "/audit");

        assertThat(bar.pages()).endsWith(new Link("Audit", "/audit", true, 0));
    }

    @Test
    void hasOnlyTheLinksThatAPersonMayFollow() {
        NavigationBar bar = NavigationBar.of(
                new Visitor("edda", Set.of("editor")), "cockpit"::equals, 0, "/camunda/app/cockpit/default/");

        assertThat(bar.pages()).extracting(Link::label).containsExactly("Home", "Runs", "Runbooks");
        assertThat(bar.applications()).containsExactly(new Link("Cockpit", "/camunda/app/cockpit/default/", true, 0));
    }
}
