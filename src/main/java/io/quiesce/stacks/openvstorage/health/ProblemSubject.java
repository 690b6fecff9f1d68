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
public record ProblemSubject(SubjectKind kind, String name) {

    static final ProblemSubject NODE = new ProblemSubject(SubjectKind.NODE, "");
    static final ProblemSubject CLOCK = new ProblemSubject(SubjectKind.CLOCK, "");
    static final ProblemSubject ROOT_DISK = new ProblemSubject(SubjectKind.ROOT_DISK, "");
    static final ProblemSubject RABBITMQ = new ProblemSubject(SubjectKind.RABBITMQ, "");
    static final ProblemSubject QUEUES = new ProblemSubject(SubjectKind.QUEUES, "");
    static final ProblemSubject WORKER = new ProblemSubject(SubjectKind.WORKER, "");
    static final ProblemSubject VOLUMES = new ProblemSubject(SubjectKind.VOLUMES, "");

    public ProblemSubject {
        if (name.isBlank() == kind.needsName()) {
            throw new IllegalArgumentException("the subject '%s' is called '%s', expected %s"
                    .formatted(kind.text, name, kind.needsName() ? "a name" : "none"));
        }
    }

    static ProblemSubject service(String name) {
        return new ProblemSubject(SubjectKind.SERVICE, name);
    }

    /** Reads what {@link #toString} has written. */
    @JsonCreator
    public static ProblemSubject of(String text) {
        SubjectKind kind = Arrays.stream(SubjectKind.values())
                .filter(each -> each.matches(text))
                .findFirst()
                .orElseThrow(() -> new IllegalArgumentException("a subject is empty, expected a text"));
        return new ProblemSubject(kind, text.substring(kind.text.length()));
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
