package io.quiesce.runbooks.refusals;

import io.quiesce.core.refusal.RequestRefused;
import java.util.List;
import java.util.Optional;
import org.camunda.bpm.engine.AuthorizationException;
import org.camunda.bpm.engine.authorization.MissingAuthorization;
import org.camunda.bpm.engine.authorization.Resources;

/**
 * A person's refused request, derived from the exception that refused it.
 *
 * @param target the kind of object that the request was about
 * @param id the id of that object; empty if there is none
 * @param why the sentence that the person was told, prefixed with the request if the refusal names it
 */
record RefusedRequest(RequestTarget target, String id, String why) {

    enum RequestTarget {
        RUN,
        TASK,
        PROCESS_INSTANCE,
        OTHER
    }

    /** Returns empty if the exception is not a refusal, or if the person only wanted to read. */
    static Optional<RefusedRequest> of(RuntimeException problem) {
        if (problem instanceof AuthorizationException noRight) {
            return isToRead(noRight) ? Optional.empty() : Optional.of(ofMissingRight(noRight));
        }
        if (problem instanceof DeploymentRefusedException) {
            return Optional.of(aboutNothing(problem));
        }
        return RequestRefused.findInCauses(problem).map(refusal -> {
            String request = refusal.attempt().request().isEmpty()
                    ? ""
                    : refusal.attempt().request() + ": ";
            return new RefusedRequest(RequestTarget.RUN, refusal.attempt().run(), request + refusal.getMessage());
        });
    }

    private static RefusedRequest ofMissingRight(AuthorizationException noRight) {
        for (MissingAuthorization missing : noRight.getMissingAuthorizations()) {
            if (missing.getResourceId() != null && target(missing) != RequestTarget.OTHER) {
                return new RefusedRequest(target(missing), missing.getResourceId(), sentence(noRight));
            }
        }
        return aboutNothing(noRight);
    }

    private static RefusedRequest aboutNothing(RuntimeException problem) {
        return new RefusedRequest(RequestTarget.OTHER, "", sentence(problem));
    }

    private static RequestTarget target(MissingAuthorization missing) {
        String type = missing.getResourceType();
        if (Resources.TASK.resourceName().equals(type)) {
            return RequestTarget.TASK;
        }
        return Resources.PROCESS_INSTANCE.resourceName().equals(type)
                ? RequestTarget.PROCESS_INSTANCE
                : RequestTarget.OTHER;
    }

    private static boolean isToRead(AuthorizationException noRight) {
        List<MissingAuthorization> missing = noRight.getMissingAuthorizations();
        return !missing.isEmpty()
                && missing.stream()
                        .allMatch(one ->
                                String.valueOf(one.getViolatedPermissionName()).startsWith("READ"));
    }

    private static String sentence(RuntimeException problem) {
        return String.valueOf(problem.getMessage());
    }
}
