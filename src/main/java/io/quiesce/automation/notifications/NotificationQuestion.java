package io.quiesce.automation.notifications;

/**
 * The wording of a question.
 *
 * @param sentence the question, without the name of the cluster
 * @param detail the opening text of the form; empty if there is none
 */
public record NotificationQuestion(String sentence, String detail) {}
