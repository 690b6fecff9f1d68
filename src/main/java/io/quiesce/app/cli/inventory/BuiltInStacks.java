package io.quiesce.app.cli.inventory;

import io.quiesce.inventory.Stack;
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

    /** These know their stack and its runbooks, and nothing about runs. */
    public static List<StackSupport> supports() {
        return List.of(
                new Declared(OpenVStorage.STACK, OpenVStorageSupport.RUNBOOKS),
                new Declared(Vxvm.STACK, VxvmSupport.RUNBOOKS));
    }
}
