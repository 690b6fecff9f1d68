package io.quiesce.core.basics;

/** Tells whether two logins belong to one person, wherever two people are required. */
public interface SamePerson {

    /**
     * Begins a key of the user's information in the engine, for each group of an account whose two logins may be two people. These groups count only for what was approved earlier.
     */
    String GROUP_IN_DOUBT = "quiesce.group-in-doubt.";

    boolean isSame(String login, String other);
}
