package io.quiesce.simulation;

import java.time.Clock;
import java.util.List;
import java.util.Locale;
import java.util.function.Function;
import java.util.stream.Stream;

/** A stack or site that the simulation covers. */
enum Subject {
    HOSTS(HostsModel::new),
    CEPH(CephModel::new),
    OVS(OpenVStorageModel::new),
    VXVM(VeritasModel::withoutMonitor),
    VCS(VeritasModel::underVcs),
    SITE(SiteModel::new),
    SCRIPTS(ScriptsModel::new);

    private final Function<Clock, Model> models;

    Subject(Function<Clock, Model> models) {
        this.models = models;
    }

    static Subject named(String name) {
        return Stream.of(values())
                .filter(subject -> subject.toString().equals(name))
                .findFirst()
                .orElseThrow(() -> new IllegalArgumentException(
                        "the simulation has no stack '%s', only %s".formatted(name, List.of(values()))));
    }

    Model newModel(Clock clock) {
        return models.apply(clock);
    }

    @Override
    public String toString() {
        return name().toLowerCase(Locale.ROOT);
    }
}
