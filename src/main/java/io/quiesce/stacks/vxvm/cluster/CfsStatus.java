package io.quiesce.stacks.vxvm.cluster;

import java.util.List;
import java.util.Optional;

/**
 * The output of {@code cfscluster status}: where CVM runs according to VCS. This view lags behind the kernel's, so it
 * can contradict a leave or a join but never prove one.
 *
 * @param configured whether the cluster is configured for data sharing; if not (V-35-41), a report that CVM is not
 *     running on a node is ignored
 * @param entries one for each listed node; empty only if the cluster is not configured
 */
public record CfsStatus(boolean configured, List<CfsNode> entries) {

    public CfsStatus {
        entries = List.copyOf(entries);
    }

    public Optional<CfsNode> of(String host) {
        return entries.stream().filter(entry -> entry.host().equals(host)).findFirst();
    }

    /** False does not prove that CVM is stopped on the host. */
    public boolean showsCvmOn(String host) {
        return of(host).filter(CfsNode::cvm).isPresent();
    }

    /** Always false if the cluster is not configured for data sharing. */
    public boolean showsNoCvmOn(String host) {
        return configured && of(host).filter(entry -> !entry.cvm()).isPresent();
    }
}
