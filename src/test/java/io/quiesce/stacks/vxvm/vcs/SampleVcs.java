package io.quiesce.stacks.vxvm.vcs;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/** VCS on the systems a, b and c, whose groups a test adds and changes. The system a leaves or returns. */
public final class SampleVcs {

    static final List<String> SYSTEMS = List.of("a", "b", "c");

    final Set<String> frozenSystems = new TreeSet<>();
    final Set<String> usingOthers = new TreeSet<>();
    SystemLimits limits = SystemLimits.NONE;
    private final Map<String, SampleGroup> groups = new TreeMap<>();

    /** Returns the group, and adds it if it is new. */
    public SampleGroup group(String name) {
        return groups.computeIfAbsent(name, SampleGroup::new);
    }

    /** Adds a group with the program {@code NAME_app}. */
    public SampleGroup application(String name) {
        return group(name).resource(name + "_app", "Application");
    }

    /** Adds a group that only mounts, by {@code NAME_mnt}. */
    public SampleGroup mounts(String name, String point) {
        return group(name).mount(name + "_mnt", point);
    }

    /** Adds a group in which {@code NAME_lsnr} depends on {@code NAME_ora}, and that on the mount of {@code /NAME}. */
    public SampleGroup database(String name) {
        return mounts(name, "/" + name)
                .resource(name + "_ora", "Oracle", name + "_mnt")
                .resource(name + "_lsnr", "Netlsnr", name + "_ora");
    }

    /** Adds the CVM group, without programs and mounts. */
    public SampleGroup cvm() {
        return group("cvm").parallel().resource("cvm_clus", "CVMCluster");
    }

    /** Adds the CVM group with Clusterware and its voting disk, and runs it everywhere. */
    public SampleGroup clusterware() {
        return cvm().mount("vote", "/crs", "cvm_clus")
                .resource("cssd", "CSSD", "vote")
                .on("a", "b", "c");
    }

    public Vcs build() {
        return new Vcs(
                Map.of("a", "RUNNING", "b", "RUNNING", "c", "RUNNING"),
                frozenSystems,
                groups.values().stream().map(SampleGroup::build).toList(),
                List.of(),
                "Enable",
                List.of(),
                limits);
    }

    /** Plans the leave of a, with switches. */
    public List<GroupMove> moves() {
        return GroupPlanner.plan(build(), "a", List.of("b", "c"), true, usingOthers);
    }

    public GroupMove move(String group) {
        return moves().stream()
                .filter(move -> move.group().equals(group))
                .findFirst()
                .orElseThrow();
    }
}
