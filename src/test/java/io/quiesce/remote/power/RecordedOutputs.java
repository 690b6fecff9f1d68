package io.quiesce.remote.power;

import io.quiesce.core.command.CommandResult.Exited;
import io.quiesce.core.command.Output;

/** The exact recorded output of the real programs. */
final class RecordedOutputs {

    private RecordedOutputs() {}

    static Exited exited(String name) {
        int code = Integer.parseInt(SimulatedBmc.recorded(name + ".rc").strip());
        return new Exited(
                code,
                Output.of(SimulatedBmc.recorded(name + ".stdout")),
                Output.of(SimulatedBmc.recorded(name + ".stderr")));
    }
}
