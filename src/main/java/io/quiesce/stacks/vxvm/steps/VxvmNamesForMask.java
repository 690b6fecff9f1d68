package io.quiesce.stacks.vxvm.steps;

import io.quiesce.record.mask.MaskedNames;
import io.quiesce.record.mask.NamePatterns;
import io.quiesce.record.mask.StackNames;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.springframework.stereotype.Component;

/** Tells the masking where Veritas prints names, also those of members that the inventory lacks. */
@Component
public final class VxvmNamesForMask implements StackNames {

    private static final Set<String> WORDS = Set.of("""
            aborted at attribute blocks cds cfs cfsmount child clean closed cm co cvm cvmcluster cvmvoldg dc deleted dep
            detached dg disabled dm dsk enabled exited faulted fencing filename firm flags frozen gab gen hard id in
            inactive information initiated is jeopardy joined joiners joining leavers leaving llt logging logonly look
            masterid membership memberships monitorprocesses mounts needsync nid nodeid normal not of offline onoff ononly operations out
            parallel parent partial partition pct pl priority processononly programs progress protocol ptid rdsk reason
            reconfig recovered region relationship resource rfsm rl running rv rw sc sd seqnum since size soft sp st
            starting stopping sv systemlist taskid tfrozen type unknown used value vcs veritas visible vol vt vx
            vxconfigd vxfen vxfs vxvm
            """.strip().split("\\s+"));

    /**
     * Matches the host names in the output of {@code hastatus -sum}, {@code vxclustadm nidmap}, {@code vxdctl -c mode}
     * and {@code vxfenadm -d}.
     */
    private static final List<Pattern> SYSTEMS = Stream.of(
                    "A\\h+%s\\h+[A-Z_]+\\h+\\d",
                    "%s\\h+\\d+\\h+\\d+\\h+(?:Joined|Out)", "master:\\h+%s", "[\\h*]+\\d+ \\(%s\\)")
            .map(row -> Pattern.compile("\\n\\|" + row.formatted("([\\w.-]{1,255})")))
            .toList();

    @Override
    public Set<String> words() {
        return WORDS;
    }

    @Override
    public void addFromOutput(String output, MaskedNames names) {
        SYSTEMS.forEach(row -> NamePatterns.found(row, output).forEach(names::addHost));
    }
}
