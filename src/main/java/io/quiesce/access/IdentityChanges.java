package io.quiesce.access;

import io.quiesce.core.basics.Starter;
import io.quiesce.record.audit.AuditEvent;
import io.quiesce.record.audit.AuditKind;
import java.util.Objects;
import java.util.Optional;
import org.camunda.bpm.engine.authorization.Authorization;
import org.camunda.bpm.engine.identity.Group;
import org.camunda.bpm.engine.identity.User;

/** Builds the audit events for changes of users, groups and memberships. */
public record IdentityChanges(String person) {

    /** For a change at the start of the server, or from the directory. */
    public static final IdentityChanges BY_QUIESCE = new IdentityChanges(Starter.QUIESCE);

    /**
     * Returns empty for a call that concerns tenants.
     *
     * @param call a method of the engine's identity provider that has changed something
     * @param isNew whether it has created its user or group
     */
    Optional<AuditEvent> toAuditEvent(String call, Object[] values, boolean isNew, boolean setsPassword) {
        return Optional.ofNullable(
                switch (call) {
                    case "saveUser" -> saved((User) values[0], isNew, setsPassword);
                    case "deleteUser" -> user(AuditKind.USER_CHANGED, "Deleted the user %s", values[0]);
                    case "unlockUser" -> user(AuditKind.USER_CHANGED, "Unlocked the user %s", values[0]);
                    case "saveGroup" -> group(isNew ? "Created" : "Changed", ((Group) values[0]).getId());
                    case "deleteGroup" -> group("Deleted", values[0]);
                    case "createMembership" -> membership("Added %s to the group %s", values[0], values[1]);
                    case "deleteMembership" -> membership("Removed %s from the group %s", values[0], values[1]);
                    default -> null;
                });
    }

    /** For an authorization that somebody had added to one of the shipped groups. */
    public AuditEvent revoked(Authorization authorization) {
        String text = "Deleted an added authorization of " + authorization.getGroupId();
        return AuditEvent.of(AuditKind.AUTHORIZATION_CHANGED, person, text)
                .with("groupId", authorization.getGroupId())
                .with("resourceType", authorization.getResourceType())
                .with("resourceId", authorization.getResourceId());
    }

    private AuditEvent saved(User user, boolean isNew, boolean setsPassword) {
        if (setsPassword && !isNew) {
            return user(AuditKind.PASSWORD_CHANGED, "Changed the password of %s", user.getId());
        }
        return user(AuditKind.USER_CHANGED, isNew ? "Created the user %s" : "Changed the profile of %s", user.getId())
                .with("mail", Objects.toString(user.getEmail(), ""));
    }

    private AuditEvent user(AuditKind kind, String text, Object id) {
        return AuditEvent.of(kind, person, text.formatted(id)).with("user", id);
    }

    private AuditEvent group(String verb, Object id) {
        return AuditEvent.of(AuditKind.GROUP_CHANGED, person, verb + " the group " + id)
                .with("group", id);
    }

    private AuditEvent membership(String text, Object user, Object group) {
        return AuditEvent.of(AuditKind.MEMBERSHIP_CHANGED, person, text.formatted(user, group))
                .with("user", user)
                .with("group", group);
    }
}
