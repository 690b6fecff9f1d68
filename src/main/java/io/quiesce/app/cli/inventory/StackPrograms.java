package io.quiesce.app.cli.inventory;

import io.quiesce.app.cli.inventory.NodeHealth.Probe;
import io.quiesce.app.cli.inventory.NodeHealth.Status;
import io.quiesce.core.basics.SecretMask;
import io.quiesce.core.command.Command;
import io.quiesce.core.command.CommandLine;
import io.quiesce.core.command.CommandResult;
import io.quiesce.core.command.CommandResult.Exited;
import io.quiesce.core.command.CommandResult.Reason;
import io.quiesce.core.command.CommandRunner;
import io.quiesce.core.command.Reading;
import io.quiesce.core.command.Sends;
import io.quiesce.core.command.Target;
import io.quiesce.inventory.Role;
import io.quiesce.inventory.Stack;
import io.quiesce.runbooks.files.StackFiles;
import io.quiesce.runbooks.folder.RunbookFiles;
import io.quiesce.stacks.openvstorage.node.OpenVStorage;
import io.quiesce.stacks.vxvm.VeritasPath;
import io.quiesce.stacks.vxvm.Vxvm;
import io.quiesce.steps.machines.HostTools;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * The programs that a shipped stack needs on one node, beyond those that every command needs.
 *
 * @param ifMissing only a warning where the inventory does not tell whether this node runs them
 */
@Sends(value = "command -v", source = "POSIX")
record StackPrograms(Stack stack, List<String> names, Status ifMissing) {

    private static final Duration DEADLINE = Duration.ofSeconds(30);
    private static final Pattern SHEBANG = Pattern.compile("#!(?:\\S*/env )?(\\S+)");

    static StackPrograms of(Stack stack, Set<Role> roles) {
        if (stack.equals(Vxvm.STACK)) {
            return new StackPrograms(stack, Vxvm.PROGRAMS, Status.FAILED);
        }
        if (stack.equals(OpenVStorage.STACK)) {
            return new StackPrograms(stack, OpenVStorage.programs(roles), Status.FAILED);
        }
        return new StackPrograms(stack, interpreters(stack), Status.WARNING);
    }

    /**
     * Returns the interpreters that the stack's scripts name. The scripts check their other requirements in each plan.
     */
    private static List<String> interpreters(Stack stack) {
        return RunbookFiles.scriptsInJar().entrySet().stream()
                .filter(file -> file.getKey().startsWith(StackFiles.folderOf(stack.id())))
                .map(file -> SHEBANG.matcher(file.getValue()))
                .filter(Matcher::lookingAt)
                .map(shebang -> shebang.group(1))
                .distinct()
                .toList();
    }

    /** Looks for the programs on the PATH that the stack's commands have. */
    Probe check(Target target, CommandRunner runner) {
        if (names.isEmpty()) {
            return Probe.OK;
        }
        String script = HostTools.MISSING + CommandLine.build("missing", names);
        String line = stack.equals(Vxvm.STACK) ? VeritasPath.prependTo(script) : script;
        CommandResult result = runner.run(
                target,
                Command.readOnly("stack-programs", line, DEADLINE).describedAs("Look for the stack's programs"));
        if (!(result instanceof Exited exited && exited.ok())) {
            return Probe.failed(SecretMask.KNOWN.hide(Reading.endingText(result)), NodeHealth.remedy(Reason.BROKEN));
        }
        String missing = names.stream().filter(exited.out().lines()::contains).collect(Collectors.joining(", "));
        return missing.isEmpty()
                ? Probe.OK
                : new Probe(
                        ifMissing,
                        "The stack %s needs programs that are missing: %s.".formatted(stack.id(), missing),
                        "Install %s.".formatted(missing));
    }
}
