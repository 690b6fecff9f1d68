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

    private static final Set<String> WORDS = Set.of(
            """
            aborted attribute blocks cds cfs cfsmount clean closed cm cvm cvmcluster cvmvoldg dep detached dg disabled dm dsk
            enabled exited faulted fencing firm flags frozen gab gen hard id in inactive initiated is jeopardy joined
            joining leaving llt look membership memberships mounts needsync nid nodeid not of offline out parallel parent partial
            pl programs rdsk reason reconfig recovered resource rfsm running rw sd since soft starting stopping type unknown
            value vcs veritas visible vol vx vxconfigd vxfen vxfs vxvm
            """
                    .strip()
                    .split("\\s+"));

    /** In {@code hastatus -sum}, {@code vxclustadm nidmap}, {@code vxdctl -c mode} and {@code vxfenadm -d}. */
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
