package io.quiesce.stacks.vxvm.vcs;

import io.quiesce.core.facts.Naming;
import java.util.Collection;

/** Words lists of disk groups and volumes in the messages of a leave or a join. */
public final class CvmSentences {

    private static final int NAMED = 5;

    private CvmSentences() {}

    public static String firstFew(Collection<String> names) {
        return Naming.firstFew(names, NAMED);
    }
}
