package io.quiesce.access;

import static org.camunda.bpm.engine.authorization.Authorization.ANY;
import static org.camunda.bpm.engine.authorization.Authorization.AUTH_TYPE_GLOBAL;
import static org.camunda.bpm.engine.authorization.Authorization.AUTH_TYPE_GRANT;

import io.quiesce.access.WorkGroup.Grant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.camunda.bpm.engine.AuthorizationService;
import org.camunda.bpm.engine.IdentityService;
import org.camunda.bpm.engine.authorization.Authorization;
import org.camunda.bpm.engine.authorization.AuthorizationQuery;
import org.camunda.bpm.engine.authorization.Permission;
import org.camunda.bpm.engine.authorization.Permissions;
import org.camunda.bpm.engine.authorization.Resources;
import org.camunda.bpm.engine.identity.Group;

/**
 * Gives our groups the rights that {@link WorkGroup} lists.
 *
 * <p>Rights added to one of these groups are revoked at the next startup; use a separate group for further rights.
 * Rights on a single resource other than an application are left alone, including the engine's grants for single tasks.
 */
public final class Rights {

    private final IdentityService identities;
    private final AuthorizationService authorizations;

    public Rights(IdentityService identities, AuthorizationService authorizations) {
        this.identities = identities;
        this.authorizations = authorizations;
    }

    /** Returns the rights that it has revoked. */
    public List<Authorization> establish() {
        List<Authorization> revoked = new ArrayList<>();
        for (WorkGroup group : WorkGroup.values()) {
            establishGroup(group.id(), group.title(), group.duties());
            group.grants().forEach(grant -> establish(group, grant));
            revoked.addAll(revokeUnlistedRights(group));
        }
        return revoked;
    }

    /** Camunda Admin has no description for a group, so the name tells its duties. A name that somebody chose stays. */
    public void establishGroup(String id, String title, String duties) {
        Group group = identities.createGroupQuery().groupId(id).singleResult();
        if (group == null) {
            group = identities.newGroup(id);
            group.setType("WORKFLOW");
        } else if (!title.equals(group.getName())) {
            return;
        }
        group.setName(title + ": " + duties);
        identities.saveGroup(group);
    }

    /** Lets everybody read a filter, also people who are in none of our groups. */
    public void letEverybodyRead(String filterId) {
        long grants = authorizations
                .createAuthorizationQuery()
                .authorizationType(AUTH_TYPE_GLOBAL)
                .resourceType(Resources.FILTER)
                .resourceId(filterId)
                .count();
        if (grants == 0) {
            Authorization everybody = authorizations.createNewAuthorization(AUTH_TYPE_GLOBAL);
            everybody.setUserId(ANY);
            everybody.setResource(Resources.FILTER);
            everybody.setResourceId(filterId);
            everybody.addPermission(Permissions.READ);
            authorizations.saveAuthorization(everybody);
        }
    }

    private void establish(WorkGroup group, Grant grant) {
        List<Authorization> existing = rightsOf(group)
                .authorizationType(AUTH_TYPE_GRANT)
                .resourceType(grant.resource())
                .resourceId(grant.id())
                .list();
        Authorization authorization = existing.isEmpty() ? newGrant(group, grant) : existing.get(0);
        authorization.setPermissions(grant.permissions().toArray(Permission[]::new));
        authorizations.saveAuthorization(authorization);
    }

    private Authorization newGrant(WorkGroup group, Grant grant) {
        Authorization authorization = authorizations.createNewAuthorization(AUTH_TYPE_GRANT);
        authorization.setGroupId(group.id());
        authorization.setResource(grant.resource());
        authorization.setResourceId(grant.id());
        return authorization;
    }

    private Collection<Authorization> revokeUnlistedRights(WorkGroup group) {
        List<Authorization> general = rightsOf(group).resourceId(ANY).list();
        List<Authorization> applications =
                rightsOf(group).resourceType(Resources.APPLICATION).list();
        Map<String, Authorization> unlisted = new TreeMap<>();
        Stream.concat(general.stream(), applications.stream())
                .filter(found -> group.grants().stream().noneMatch(grant -> matches(found, grant)))
                .forEach(found -> unlisted.put(found.getId(), found));
        unlisted.keySet().forEach(authorizations::deleteAuthorization);
        return unlisted.values();
    }

    private AuthorizationQuery rightsOf(WorkGroup group) {
        return authorizations.createAuthorizationQuery().groupIdIn(group.id());
    }

    private static boolean matches(Authorization found, Grant grant) {
        return found.getAuthorizationType() == AUTH_TYPE_GRANT
                && found.getResourceType() == grant.resource().resourceType()
                && found.getResourceId().equals(grant.id());
    }
}
