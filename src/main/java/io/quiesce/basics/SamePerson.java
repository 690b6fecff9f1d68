package io.quiesce.basics;

/** Tells whether two logins belong to one person, wherever two people are required. */
public interface SamePerson {

    boolean isSame(String login, String other);
}
