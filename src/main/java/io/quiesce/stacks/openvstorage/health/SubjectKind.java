package io.quiesce.stacks.openvstorage.health;

/**
 * The kinds of component that can have a problem. A subject's text is that of its kind, followed by its name if it has
 * one, as in {@code vPool vp1}.
 */
public enum SubjectKind {
    NODE("node"),
    CLOCK("clock"),
    ROOT_DISK("root disk"),
    DISK("disk "),
    RABBITMQ("RabbitMQ"),
    QUEUES("queues"),
    QUEUE("queue "),
    WORKER("Celery worker"),
    ARAKOON("Arakoon "),
    VPOOL("vPool "),
    PROBE_FILES("files of the probe on "),
    VOLUMES("volumes"),
    VOLUMES_OF("volumes of "),
    /** The services that start after the named service. Occurs only in older records. */
    BEHIND("services behind "),
    SERVICE("");

    final String text;

    SubjectKind(String text) {
        this.text = text;
    }

    boolean needsName() {
        return text.isEmpty() || text.endsWith(" ");
    }

    boolean matches(String subject) {
        return needsName() ? subject.startsWith(text) && subject.length() > text.length() : subject.equals(text);
    }
}
