package io.quiesce.simulation;

import static io.quiesce.simulation.Shape.Trait.BATCHES;
import static io.quiesce.simulation.Shape.Trait.CLUSTERWARE;
import static io.quiesce.simulation.Shape.Trait.DATABASE_GROUP;
import static io.quiesce.simulation.Shape.Trait.HOOKS;
import static io.quiesce.simulation.Shape.Trait.LINKED_GROUPS;
import static io.quiesce.simulation.Shape.Trait.ONE_VOLUME;
import static io.quiesce.simulation.Shape.Trait.PEER_HEALTH;
import static io.quiesce.simulation.Shape.Trait.SINGLE_COPY;
import static io.quiesce.simulation.Shape.Trait.SLOW_DRAIN;
import static io.quiesce.simulation.Shape.Trait.SLOW_START;

import java.time.Clock;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.stream.Stream;

/** A stack or site that the simulation covers. */
enum Subject {
    HOSTS(HostsModel::new, List.of(2, 3, 4), BATCHES, HOOKS, SINGLE_COPY, PEER_HEALTH),
    CEPH((clock, shape) -> new CephModel(clock, shape.has(BATCHES)), List.of(4), BATCHES, HOOKS),
    OVS(OpenVStorageModel::new, List.of(3, 4, 5), HOOKS, ONE_VOLUME),
    VXVM(VeritasModel::withoutMonitor, List.of(2, 3), HOOKS),
    VCS(VeritasModel::underVcs, List.of(2, 3), HOOKS, SLOW_START, LINKED_GROUPS, DATABASE_GROUP, CLUSTERWARE),
    SITE((clock, shape) -> new SiteModel(clock), List.of(3)),
    SCRIPTS(ScriptsModel::new, List.of(3, 4, 5), BATCHES, HOOKS, PEER_HEALTH, SLOW_DRAIN);

    final BiFunction<Clock, Shape, Model> models;
    private final List<Integer> sizes;
    private final List<Shape.Trait> traits;

    /** @param sizes the usual one first */
    Subject(BiFunction<Clock, Shape, Model> models, List<Integer> sizes, Shape.Trait... traits) {
        this.models = models;
        this.sizes = sizes;
        this.traits = List.of(traits);
    }

    static Subject named(String name) {
        return Stream.of(values())
                .filter(subject -> subject.toString().equals(name))
                .findFirst()
                .orElseThrow(() -> new IllegalArgumentException(
                        "the simulation has no stack '%s', only %s".formatted(name, List.of(values()))));
    }

    Shape usualShape() {
        return new Shape(this, sizes.get(0), Set.of());
    }

    /** Each size with each combination of traits. A quorum can spare a batch of two only out of five. */
    List<Shape> shapes() {
        Stream<Shape> all = sizes.stream().map(size -> new Shape(this, size, Set.of()));
        for (Shape.Trait trait : traits) {
            all = all.flatMap(shape -> Stream.of(shape, shape.with(trait)));
        }
        return all.filter(shape -> this != SCRIPTS || !shape.has(BATCHES) || shape.size() == 5)
                // hooks and the start time of another group do not touch the order within a group
                .filter(shape -> !(shape.has(DATABASE_GROUP) || shape.has(CLUSTERWARE))
                        || !(shape.has(HOOKS) || shape.has(SLOW_START)))
                .toList();
    }

    @Override
    public String toString() {
        return name().toLowerCase(Locale.ROOT);
    }
}
