package io.quiesce.story.scripted;

import java.util.LinkedHashSet;
import java.util.Set;
import java.util.stream.Stream;

/** The configuration of a resource in a {@link ScriptedGroup}. {@link VcsResources} knows where it runs. */
final class ScriptedResource {

    static final String MOUNT = "CFSMount";
    static final String PRIVATE_GROUP = "/dev/vx/dsk/privatedg/";
    static final String SHARE = "Share";

    final ScriptedGroup group;
    final String name;
    final Set<ScriptedResource> children = new LinkedHashSet<>();

    /** The resources of other groups that die if this one stops under them. */
    final Set<String> takesDown = new LinkedHashSet<>();

    String type;

    /** The name of its process, or empty. */
    String program = "";

    String user = "root";

    /** The mount point of a mount, the export of a Share, or the file that the program has open, or empty. */
    String path = "";

    /** The BlockDevice of a mount: a device, or the source of a bind mount. */
    String device = "";

    /** Whether MonitorProcesses names the program. */
    boolean namesProgram;

    boolean isEnabled = true;
    boolean isAutoStart = true;

    ScriptedResource(ScriptedGroup group, String name, String type) {
        this.group = group;
        this.name = name;
        this.type = type;
    }

    /** Whether it mounts shared storage. */
    boolean isMount() {
        return !device.isEmpty() && !device.startsWith(PRIVATE_GROUP);
    }

    boolean isStorage() {
        return type.startsWith("CVM") || type.startsWith("CFS") || type.equals("Mount");
    }

    /** The attribute Operations of its type (Bundled Agents Reference Guide). */
    String operations() {
        return switch (type) {
            case "NIC", "Proxy", "ApplicationNone", "PrivNIC" -> "None";
            case "NFS", "ProcessOnOnly", "CVMVxconfigd" -> "OnOnly";
            default -> "OnOff";
        };
    }

    /** VCS never stops such a resource, and it does not count for the state of its group. */
    boolean isPersistent() {
        return !operations().equals("OnOff");
    }

    boolean canStart() {
        return withChildren().allMatch(resource -> resource.isEnabled);
    }

    /** All that it needs, from the bottom up, and then the resource itself. */
    Stream<ScriptedResource> withChildren() {
        return Stream.concat(children.stream().flatMap(ScriptedResource::withChildren), Stream.of(this))
                .distinct();
    }

    String holderName() {
        return program.isEmpty() ? path : program;
    }

    boolean uses(String point) {
        return ScriptedMounts.contains(point, path);
    }

    @Override
    public String toString() {
        return "%s %s%s%s%s"
                .formatted(
                        type,
                        name,
                        type.equals("Mount") ? " of " + device : isMount() || path.isEmpty() ? "" : " on " + path,
                        isEnabled ? "" : " (disabled)",
                        isAutoStart ? "" : " (no AutoStart)");
    }
}
