package io.quiesce.runbooks;

import java.util.List;
import java.util.Optional;
import org.camunda.bpm.engine.AuthorizationException;
import org.camunda.bpm.engine.authorization.MissingAuthorization;
import org.camunda.bpm.engine.authorization.Resources;

/**
 * A person's refused request, derived from the exception that refused it.
 *
 * @param thing the kind of object that the request was about
 * @param id the id of that object; empty if there is none
 * @param why the sentence that the person was told, prefixed with the request if the refusal names it
 */
record Attempt(Thing thing, String id, String why) {

    enum Thing {
        RUN,
        TASK,
        PROCESS_INSTANCE,
        OTHER
    }

    /** Returns empty if the exception is not a refusal, or if the person only wanted to read. */
    static Optional<Attempt> of(RuntimeException problem) {
        if (problem instanceof AuthorizationException noRight) {
            return isToRead(noRight) ? Optional.empty() : Optional.of(ofMissingRight(noRight));
        }
        if (problem instanceof DeploymentRefused) {
            return Optional.of(aboutNothing(problem));
        }
        return ForWhoeverAsked.among(problem)
                .map(refusal -> new Attempt(
                        Thing.RUN,
                        refusal.run(),
                        refusal.wanted().isEmpty()
                                ? String.valueOf(refusal.getMessage())
                                : "%s: %s".formatted(refusal.wanted(), refusal.getMessage())));
    }

    private static Attempt ofMissingRight(AuthorizationException noRight) {
        for (MissingAuthorization missing : noRight.getMissingAuthorizations()) {
            if (missing.getResourceId() != null && thing(missing) != Thing.OTHER) {
                return new Attempt(thing(missing), missing.getResourceId(), sentence(noRight));
            }
        }
        return aboutNothing(noRight);
    }

    private static Attempt aboutNothing(RuntimeException problem) {
        return new Attempt(Thing.OTHER, "", sentence(problem));
    }

    private static Thing thing(MissingAuthorization missing) {
        String type = missing.getResourceType();
        if (Resources.TASK.resourceName().equals(type)) {
            return Thing.TASK;
        }
        return Resources.PROCESS_INSTANCE.resourceName().equals(type) ? Thing.PROCESS_INSTANCE : Thing.OTHER;
    }

    private static boolean isToRead(AuthorizationException noRight) {
        List<MissingAuthorization> missing = noRight.getMissingAuthorizations();
        return !missing.isEmpty()
                && missing.stream().allMatch(one -> String.valueOf(one.getViolatedPermissionName())
                        .startsWith("READ"));
    }

    private static String sentence(RuntimeException problem) {
        return String.valueOf(problem.getMessage());
    }
}
