package io.quiesce.app.cli.inventory;

import io.quiesce.inventory.Stack;
import io.quiesce.runbooks.folder.RunbookFiles;
import io.quiesce.stacks.openvstorage.node.OpenVStorage;
import io.quiesce.stacks.openvstorage.steps.OpenVStorageSupport;
import io.quiesce.stacks.vxvm.Vxvm;
import io.quiesce.stacks.vxvm.steps.VxvmSupport;
import io.quiesce.steps.support.StackSupport;
import io.quiesce.steps.support.StartSetting;
import java.util.List;
import java.util.Map;

/** What the {@link StackSupport} beans say about their stacks, for commands that start no Spring context. */
public final class BuiltInStacks {

    private BuiltInStacks() {}

    private record Declared(Stack stack, Map<String, Map<String, StartSetting>> runbooks) implements StackSupport {}

    public static List<Stack> stacks() {
        return List.of(OpenVStorage.STACK, Vxvm.STACK);
    }

    /** All stacks with shipped runbooks. Goes by the file names of their status runbooks, since parsing takes a second. */
    static List<String> shippedIds() {
        return RunbookFiles.diagramsInJar().texts().keySet().stream()
                .map(name -> name.replaceFirst("\\.bpmn$", ""))
                .filter(id -> id.endsWith(Stack.STATUS) && !id.equals(Stack.GENERIC_STATUS))
                .map(id -> id.substring(0, id.length() - Stack.STATUS.length()))
                .sorted()
                .toList();
    }

    /** Returns stand-ins for the beans, which provide only the stack and its runbooks. */
    public static List<StackSupport> supports() {
        return List.of(
                new Declared(OpenVStorage.STACK, OpenVStorageSupport.RUNBOOKS),
                new Declared(Vxvm.STACK, VxvmSupport.RUNBOOKS));
    }
}
