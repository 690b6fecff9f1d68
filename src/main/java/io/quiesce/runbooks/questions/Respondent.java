package io.quiesce.runbooks.questions;

import java.util.Collection;
import java.util.List;
import java.util.TreeSet;
import org.camunda.bpm.engine.ProcessEngineServices;
import org.camunda.bpm.engine.impl.identity.Authentication;

/** The person who reads or answers a question, or deletes a run. */
public record Respondent(String name, Collection<String> groups) {

    /** Returns the authenticated person. The name is empty if there is none. */
    public static Respondent current(ProcessEngineServices engine) {
        Authentication now = engine.getIdentityService().getCurrentAuthentication();
        if (now == null || now.getUserId() == null) {
            return new Respondent("", List.of());
        }
        List<String> groups = now.getGroupIds() == null ? List.of() : now.getGroupIds();
        return new Respondent(now.getUserId(), new TreeSet<>(groups));
    }
}
