package io.quiesce.stacks.openvstorage.steps.state;

import io.quiesce.core.command.CommandLine;
import io.quiesce.remote.hosts.PowerOff;
import io.quiesce.stacks.openvstorage.node.NodeFacts;
import java.util.List;
import java.util.stream.Collectors;

/** The commands that plans show. Each step wraps its command in probes, which the run's record has too. Pure. */
public final class ShownCommands {

    public static final String POWER_OFF = PowerOff.LINE;
    public static final String POWER_ON = "power on  # a request to the BMC";
    public static final String START_RABBITMQ =
            "service %s start  # with systemctl where there is systemd".formatted(NodeFacts.RABBITMQ_SERVICE);
    public static final String REPAIR =
            "service ‹name› start  # or restart; only for a service that is down, and with systemctl where there is systemd";
    public static final String FLUSH = """
            python2.7 - begin ‹volumes›  # the volumedriver's client: create_snapshot on each volume
            python2.7 - poll ‹volumes›   # info_snapshot, until each snapshot is in the backend
            python2.7 - end ‹volumes›    # delete_snapshot""";

    private ShownCommands() {}

    /** @param verb {@code shutdown} or {@code start} */
    public static String virsh(String verb, List<String> guests) {
        return guests.stream()
                .map(guest -> CommandLine.build("virsh", verb, guest))
                .collect(Collectors.joining("\n"));
    }
}
