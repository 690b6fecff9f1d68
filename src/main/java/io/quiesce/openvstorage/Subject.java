package io.quiesce.openvstorage;

import com.fasterxml.jackson.annotation.JsonCreator;
import com.fasterxml.jackson.annotation.JsonValue;
import java.util.Arrays;
import java.util.Optional;

/**
 * The component that a {@link Problem} is about. Its text is shown to people and stored in records.
 *
 * @param name tells subjects of the same kind apart; empty if the kind has only one subject
 */
public record Subject(Kind kind, String name) {

    static final Subject NODE = unnamed(Kind.NODE);
    static final Subject CLOCK = unnamed(Kind.CLOCK);
    static final Subject ROOT_DISK = unnamed(Kind.ROOT_DISK);
    static final Subject RABBITMQ = unnamed(Kind.RABBITMQ);
    static final Subject QUEUES = unnamed(Kind.QUEUES);
    static final Subject WORKER = unnamed(Kind.WORKER);
    static final Subject VOLUMES = unnamed(Kind.VOLUMES);

    /** A subject's text is its kind's text, followed by its name if it has one. */
    public enum Kind {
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
        /** The services that start after the named service. Occurs only in the records of earlier releases. */
        BEHIND("services behind "),
        SERVICE("");

        final String text;

        Kind(String text) {
            this.text = text;
        }

        boolean needsName() {
            return text.isEmpty() || text.endsWith(" ");
        }

        boolean isOf(String subject) {
            return needsName() ? subject.startsWith(text) && subject.length() > text.length() : subject.equals(text);
        }
    }

    public Subject {
        if (name.isBlank() == kind.needsName()) {
            throw new IllegalArgumentException("the subject '%s' is called '%s', expected %s"
                    .formatted(kind.text, name, kind.needsName() ? "a name" : "none"));
        }
    }

    private static Subject unnamed(Kind kind) {
        return new Subject(kind, "");
    }

    static Subject service(String name) {
        return new Subject(Kind.SERVICE, name);
    }

    /** Reads what {@link #toString} has written. */
    @JsonCreator
    public static Subject of(String text) {
        Kind kind = Arrays.stream(Kind.values())
                .filter(each -> each.isOf(text))
                .findFirst()
                .orElseThrow(() -> new IllegalArgumentException("a subject is empty, expected a text"));
        return new Subject(kind, text.substring(kind.text.length()));
    }

    /** Returns the service whose log may explain a problem; empty if the subject belongs to no service. */
    Optional<String> service() {
        return switch (kind) {
            case SERVICE -> Optional.of(name);
            case ARAKOON -> Optional.of("ovs-arakoon-" + name);
            case VPOOL, VOLUMES_OF -> Optional.of("ovs-volumedriver_" + name);
            case RABBITMQ -> Optional.of(RabbitHealth.SERVICE);
            default -> Optional.empty();
        };
    }

    /** Returns the subject's repair layer; empty if no layer depends on the subject. */
    Optional<Layer> layer() {
        return switch (kind) {
            case SERVICE -> Optional.of(Layer.of(name));
            case ARAKOON -> Optional.of(Layer.ARAKOON);
            case RABBITMQ -> Optional.of(Layer.FOUNDATION);
            default -> Optional.empty();
        };
    }

    @JsonValue
    @Override
    public String toString() {
        return kind.text + name;
    }
}
