package io.quiesce.stacks.openvstorage.node;

import io.quiesce.core.command.CommandLine;
import io.quiesce.core.command.CommandResult.Exited;
import io.quiesce.core.command.ProbeTimeouts;
import io.quiesce.core.command.Reading;
import io.quiesce.core.command.Reading.NotRead;
import io.quiesce.core.command.Reading.Read;
import io.quiesce.core.command.Section;
import io.quiesce.core.command.Sections;
import io.quiesce.core.command.UnreadableOutputException;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * The three programs besides Open vStorage that every master needs. Extra nodes have them installed too, but need not
 * run them. The caller must therefore know the node's role to judge their state.
 */
public final class Daemons {

    public static final List<String> NAMES = List.of("memcached", "nginx", "rabbitmq-server");

    /** Omits RabbitMQ, because {@code rabbitmqctl cluster_status} already shows whether it runs. */
    private static final List<String> PROBED = List.of("memcached", "nginx");

    private static final int SECONDS = 20;

    private Daemons() {}

    /** Returns a script that prints one section for each daemon. It works with upstart, System V and systemd. */
    public static String script() {
        StringBuilder script = new StringBuilder("SYSTEMD_PAGER=cat; export SYSTEMD_PAGER\n");
        PROBED.forEach(name -> script.append("section daemon " + statusCommand(name) + "\n"));
        return script.toString();
    }

    static String statusCommand(String service) {
        return CommandLine.build("timeout", "-s", "KILL", Integer.toString(SECONDS), "service", service, "status");
    }

    /** Returns the status of each daemon by name. An unparsable status does not affect the others. */
    public static Map<String, Reading<ServiceStatus>> read(Sections sections, Exited exited) {
        List<Section> answers = sections.every("daemon");
        if (answers.size() != PROBED.size()) {
            throw new UnreadableOutputException("service … status", answers.toString(), PROBED.size() + " answers");
        }
        Map<String, Reading<ServiceStatus>> daemons = new TreeMap<>();
        for (int i = 0; i < PROBED.size(); i++) {
            daemons.put(PROBED.get(i), status(PROBED.get(i), answers.get(i), exited));
        }
        return daemons;
    }

    static Reading<ServiceStatus> status(String service, Section answer, Exited exited) {
        if (answer.killed()) {
            return new NotRead<>("service " + service + " status gave " + ProbeTimeouts.NO_ANSWER, exited);
        }
        return Reading.readable(() -> new Read<>(ServiceStatus.read(service, answer.code(), answer.text())));
    }
}
