package io.quiesce.steps.finalcheck;

import java.util.regex.Pattern;
import java.util.stream.Stream;

/** What an end event tells its reader about the nodes. The label counts, because that is the headline of the run. */
enum EndClaim {
    OFF("(is|are) off"),
    BACK("(is|are) back"),
    NONE("(?!)");

    private final Pattern label;

    EndClaim(String words) {
        this.label = Pattern.compile(
                "(?!no\\b)(the\\s+)?(\\S+\\s+)?(site|cluster|environment|hosts?|nodes?|servers?)\\s+%s\\b.*"
                        .formatted(words.replace(" ", "\\s+")),
                Pattern.CASE_INSENSITIVE | Pattern.DOTALL);
    }

    /** @param endsShutdown whether it is a good end of a whole shutdown, which means "off" in any words */
    static EndClaim of(String label, boolean endsShutdown) {
        return Stream.of(values())
                .filter(claim -> claim.label.matcher(label.strip()).matches())
                .findFirst()
                .orElse(endsShutdown ? OFF : NONE);
    }
}
