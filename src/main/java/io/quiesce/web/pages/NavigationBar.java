package io.quiesce.web.pages;

import io.quiesce.web.visitor.Privilege;
import io.quiesce.web.visitor.Visitor;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * The links of the navigation bar. It shows only those that the user may open. Pure.
 *
 * @param pages our own pages
 * @param applications Camunda's web applications
 */
record NavigationBar(List<Link> pages, List<Link> applications) {

    /**
     * @param current whether the link leads to the page that is shown
     * @param count the number that stands beside the label; 0 for none
     */
    public record Link(String label, String path, boolean current, long count) {}

    public NavigationBar {
        pages = List.copyOf(pages);
        applications = List.copyOf(applications);
    }

    /**
     * @param mayUse tests the id of one of Camunda's applications, such as {@code cockpit}
     * @param questions the number of open questions
     * @param shown the path of the page that is shown
     */
    static NavigationBar of(Visitor visitor, Predicate<String> mayUse, long questions, String shown) {
        List<Link> pages = new ArrayList<>();
        if (visitor.has(Privilege.SEE_FRONT_PAGE)) {
            pages.add(new Link(
                    visitor.mayView() ? "Clusters" : "Home",
                    "/",
                    shown.equals("/") || shown.startsWith("/clusters/"),
                    0));
        }
        if (visitor.mayListRuns()) {
            pages.add(link("Runs", "/runs", shown, 0));
        }
        if (visitor.mayView()) {
            pages.add(link("Questions", "/questions", shown, questions));
        }
        if (visitor.has(Privilege.SEE_FRONT_PAGE)) {
            pages.add(link("Runbooks", "/runbooks", shown, 0));
        }
        if (visitor.has(Privilege.SEE_AUDIT)) {
            pages.add(link("Audit", "/audit", shown, 0));
        }
        List<Link> applications = Stream.of("Tasklist", "Cockpit", "Admin")
                .filter(name -> mayUse.test(id(name)))
                .map(name -> link(name, "/camunda/app/" + id(name) + "/default/", shown, 0))
                .toList();
        return new NavigationBar(pages, applications);
    }

    private static String id(String application) {
        return application.toLowerCase(Locale.ROOT);
    }

    private static Link link(String label, String path, String shown, long count) {
        return new Link(label, path, shown.startsWith(path), count);
    }
}
