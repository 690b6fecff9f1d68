package io.quiesce.stacks.openvstorage.health;

import com.fasterxml.jackson.annotation.JsonCreator;
import com.fasterxml.jackson.annotation.JsonValue;
import io.quiesce.stacks.openvstorage.node.Arakoon;
import io.quiesce.stacks.openvstorage.node.Layer;
import io.quiesce.stacks.openvstorage.node.NodeFacts;
import java.util.Arrays;
import java.util.Optional;

/**
 * The component that a {@link Problem} is about. Its text is shown to people and stored in records.
 *
 * @param name tells subjects of the same kind apart; empty if the kind has only one subject
 */
public record Subject(SubjectKind kind, String name) {

    static final Subject NODE = new Subject(SubjectKind.NODE, "");
    static final Subject CLOCK = new Subject(SubjectKind.CLOCK, "");
    static final Subject ROOT_DISK = new Subject(SubjectKind.ROOT_DISK, "");
    static final Subject RABBITMQ = new Subject(SubjectKind.RABBITMQ, "");
    static final Subject QUEUES = new Subject(SubjectKind.QUEUES, "");
    static final Subject WORKER = new Subject(SubjectKind.WORKER, "");
    static final Subject VOLUMES = new Subject(SubjectKind.VOLUMES, "");

    public Subject {
        if (name.isBlank() == kind.needsName()) {
            throw new IllegalArgumentException("the subject '%s' is called '%s', expected %s"
                    .formatted(kind.text, name, kind.needsName() ? "a name" : "none"));
        }
    }

    static Subject service(String name) {
        return new Subject(SubjectKind.SERVICE, name);
    }

    /** Reads what {@link #toString} has written. */
    @JsonCreator
    public static Subject of(String text) {
        SubjectKind kind = Arrays.stream(SubjectKind.values())
                .filter(each -> each.isOf(text))
                .findFirst()
                .orElseThrow(() -> new IllegalArgumentException("a subject is empty, expected a text"));
        return new Subject(kind, text.substring(kind.text.length()));
    }

    /** Returns the service whose log may explain a problem; empty if the subject belongs to no service. */
    Optional<String> service() {
        return switch (kind) {
            case SERVICE -> Optional.of(name);
            case ARAKOON -> Optional.of(Arakoon.UNIT + name);
            case VPOOL, VOLUMES_OF -> Optional.of("ovs-volumedriver_" + name);
            case RABBITMQ -> Optional.of(NodeFacts.RABBITMQ_SERVICE);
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
