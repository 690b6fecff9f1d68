/**
 * Who may do what: logins, the groups and their rights.
 *
 * <p>It sends no command, and its only tables are those of tokens and single sign-on.
 *
 * <ul>
 *   <li>People and groups live in Camunda. Tasklist, the REST interface and our own pages apply the same rights.
 *   <li>Camunda's REST interface answers 500 when a delegate or a task listener refuses a request. Only a
 *       {@code RestException} can have another status, so {@code runbooks} turns each refusal into one.
 * </ul>
 */
@NullMarked
package io.quiesce.access;

import org.jspecify.annotations.NullMarked;
