package io.quiesce.core.basics;

/** Tells whether two logins belong to one person, wherever two people are required. */
public interface SamePerson {

    /**
     * The prefix of the keys, in the engine's user information, that list the groups of an ambiguous account: one whose
     * two logins may belong to different people. These groups keep earlier approvals valid, and grant nothing else.
     */
    String GROUP_IN_DOUBT = "quiesce.group-in-doubt.";

    boolean isSame(String login, String other);
}
