package io.quiesce.web.pages;

import io.quiesce.web.visitor.Visitor;
import java.util.List;
import org.camunda.bpm.engine.AuthorizationService;
import org.camunda.bpm.engine.IdentityService;
import org.camunda.bpm.engine.TaskService;
import org.camunda.bpm.engine.authorization.Permissions;
import org.camunda.bpm.engine.authorization.Resources;
import org.springframework.stereotype.Component;

/**
 * Builds a user's navigation bar. It asks the engine who may use Camunda's applications, so that custom groups count
 * too. Thread-safe.
 */
@Component
record NavigationBars(AuthorizationService authorizations, TaskService tasks, IdentityService identity) {

    /** @param shown the path of the page that is shown */
    public NavigationBar build(Visitor visitor, String shown) {
        long questions = visitor.mayView()
                ? Visitor.bypassingRights(
                        identity, () -> tasks.createTaskQuery().count())
                : 0;
        return NavigationBar.of(visitor, application -> mayUse(visitor, application), questions, shown);
    }

    private boolean mayUse(Visitor visitor, String application) {
        return !visitor.person().isEmpty()
                && authorizations.isUserAuthorized(
                        visitor.person(),
                        List.copyOf(visitor.groups()),
                        Permissions.ACCESS,
                        Resources.APPLICATION,
                        application);
    }
}
