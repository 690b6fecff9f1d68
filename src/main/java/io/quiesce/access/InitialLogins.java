package io.quiesce.access;

import java.io.PrintStream;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;
import org.camunda.bpm.engine.IdentityService;
import org.camunda.bpm.engine.ManagementService;
import org.camunda.bpm.engine.authorization.Groups;
import org.camunda.bpm.engine.identity.User;

/**
 * Creates the initial logins.
 *
 * <p>The lab has a login for each group, with a public password. Outside the lab, a missing administrator is created
 * with a random password that is printed once. If a lab has used the database, its public passwords are replaced first.
 */
public final class InitialLogins {

    static final String LAB_PASSWORD = "lab";

    private static final String ADMIN = "admin";

    /** The engine property that lists the logins which the lab created. */
    private static final String LAB_LOGINS = "quiesce.lab.logins";

    /** Without letters and digits that look alike. */
    private static final String ALPHABET = "abcdefghijkmnpqrstuvwxyzABCDEFGHJKLMNPQRSTUVWXYZ23456789";

    private static final int PASSWORD_LENGTH = 24;

    private final IdentityService identities;
    private final ManagementService management;
    private final PrintStream out;
    private final SecureRandom random = new SecureRandom();

    public InitialLogins(IdentityService identities, ManagementService management, PrintStream out) {
        this.identities = identities;
        this.management = management;
        this.out = out;
    }

    /**
     * One login for each group, named after it, but {@code admin} for the administrator.
     *
     * @param resetAdmin gives {@code admin} the lab's password, whatever it has now
     */
    public void establishLab(boolean resetAdmin) {
        List<String> made = new ArrayList<>(labLogins());
        for (WorkGroup group : WorkGroup.values()) {
            String id = group == WorkGroup.ADMINISTRATOR ? ADMIN : group.id();
            if (!exists(id) || (resetAdmin && id.equals(ADMIN))) {
                // record first: a login with a public password must never exist unrecorded
                if (!made.contains(id)) {
                    made.add(id);
                    management.setProperty(LAB_LOGINS, String.join(",", made));
                }
                save(id, group.title().substring(0, group.title().length() - 1), LAB_PASSWORD);
            }
            join(id, group.id());
        }
        join(ADMIN, Groups.CAMUNDA_ADMIN);
    }

    /**
     * Replaces the lab's public passwords and ensures that an administrator can log in.
     *
     * @param resetAdmin gives {@code admin} a new password, because the old one is lost
     */
    public void establishAdministrator(boolean resetAdmin) {
        List<String> fromLab = labLogins();
        fromLab.forEach(this::shutOut);
        if (!fromLab.isEmpty()) {
            reportOtherLogins(fromLab);
        }
        boolean first = fromLab.contains(ADMIN) || !hasAdministrator();
        if (first || resetAdmin) {
            String password = randomPassword();
            save(ADMIN, "Administrator", password);
            print(first ? "The first administrator of Quiesce:" : "The administrator has a new password:", password);
            join(ADMIN, WorkGroup.ADMINISTRATOR.id());
            join(ADMIN, Groups.CAMUNDA_ADMIN);
        }
        if (!fromLab.isEmpty()) {
            management.deleteProperty(LAB_LOGINS);
        }
    }

    /** Prints the other logins. Locks them if the lab created {@code admin}, since they then stem from the lab too. */
    private void reportOtherLogins(List<String> fromLab) {
        List<String> others = identities.createUserQuery().orderByUserId().asc().list().stream()
                .map(User::getId)
                .filter(id -> !fromLab.contains(id))
                .toList();
        if (others.isEmpty()) {
            return;
        }
        out.println();
        if (fromLab.contains(ADMIN)) {
            others.forEach(this::shutOut);
            out.println("  These logins were created in a lab. Each is locked until it gets a new password:");
        } else {
            out.println("  A lab has used this database. Is each of these logins one that you know?");
        }
        others.forEach(id -> out.println("    " + id));
        out.flush();
    }

    /** Sets a random password that is never shown. The login stays, because the history refers to it. */
    private void shutOut(String id) {
        if (exists(id)) {
            save(id, "", randomPassword());
        }
    }

    private boolean hasAdministrator() {
        return Stream.of(WorkGroup.ADMINISTRATOR.id(), Groups.CAMUNDA_ADMIN)
                .anyMatch(group ->
                        identities.createUserQuery().memberOfGroup(group).count() > 0);
    }

    private boolean exists(String id) {
        return identities.createUserQuery().userId(id).count() > 0;
    }

    private void save(String id, String firstName, String password) {
        User user = identities.createUserQuery().userId(id).singleResult();
        if (user == null) {
            user = identities.newUser(id);
            user.setFirstName(firstName);
            user.setLastName("");
        }
        user.setPassword(password);
        identities.saveUser(user);
        identities.unlockUser(id);
    }

    private void join(String id, String group) {
        if (identities.createUserQuery().userId(id).memberOfGroup(group).count() == 0) {
            identities.createMembership(id, group);
        }
    }

    private List<String> labLogins() {
        String logins = management.getProperties().getOrDefault(LAB_LOGINS, "");
        return Arrays.stream(logins.split(",")).filter(id -> !id.isEmpty()).toList();
    }

    private String randomPassword() {
        StringBuilder password = new StringBuilder();
        for (int i = 0; i < PASSWORD_LENGTH; i++) {
            password.append(ALPHABET.charAt(random.nextInt(ALPHABET.length())));
        }
        return password.toString();
    }

    /** Prints to the terminal or the logins file. The log is unsuitable, because it is stored and forwarded. */
    private void print(String heading, String password) {
        out.println();
        out.println("  " + heading);
        out.println("    login     " + ADMIN);
        out.println("    password  " + password);
        out.println("  It is stored nowhere else. Log in, change it, and create your users.");
        out.println();
        out.flush();
    }
}
