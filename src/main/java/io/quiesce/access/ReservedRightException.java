package io.quiesce.access;

import org.camunda.bpm.engine.AuthorizationException;
import org.camunda.bpm.engine.authorization.MissingAuthorization;
import org.camunda.bpm.engine.authorization.Permissions;
import org.camunda.bpm.engine.authorization.Resources;

/**
 * Thrown if a cluster's approval rules reserve a right for other groups. The engine's interfaces treat it like any
 * missing permission.
 */
public final class ReservedRightException extends AuthorizationException {

    private static final long serialVersionUID = 1L;

    private final String sentence;

    /** @param runId empty if the request is not about one run */
    ReservedRightException(String sentence, String runId) {
        super(
                "",
                new MissingAuthorization(
                        Permissions.UPDATE.getName(), Resources.PROCESS_INSTANCE.resourceName(), runId));
        this.sentence = sentence;
    }

    @Override
    public String getMessage() {
        return sentence;
    }
}
