package io.quiesce.app.cli.inventory;

import io.quiesce.inventory.Stack;
import io.quiesce.runbooks.folder.RunbookFiles;
import io.quiesce.stacks.openvstorage.steps.OpenVStorageDeclaration;
import io.quiesce.stacks.vxvm.steps.VxvmDeclaration;
import io.quiesce.steps.support.JavaStack;
import java.util.List;

/** The stacks of the product, for commands that start no Spring context. */
public final class BuiltInStacks {

    private BuiltInStacks() {}

    public static List<Stack> stacks() {
        return declared().stream().map(JavaStack::stack).toList();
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

    public static List<JavaStack> declared() {
        return List.of(OpenVStorageDeclaration.declared(), VxvmDeclaration.declared());
    }
}
