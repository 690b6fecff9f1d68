package io.quiesce.stacks.openvstorage.node;

import io.quiesce.core.command.ProbeTimeouts;
import io.quiesce.core.command.Section;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The state that a member of an Arakoon cluster reports.
 *
 * @param proved false if the state was inferred from {@code --who-master}, as it is for an older Arakoon
 * @param said Arakoon's name for the state. If the command failed, this is the reason. If {@code proved} is false, this
 *     is the name of the master.
 */
public record MemberState(PaxosStanding standing, boolean proved, String said) {

    /** The meaning of a reported state. Source: {@code src/paxos/multi_paxos_type.ml} of Arakoon. */
    public enum PaxosStanding {
        /** The member is the master. */
        LEADS,
        /** The member has all of the master's data. */
        FOLLOWS,
        /** The member knows the master, but lacks some of its data. */
        CATCHES_UP,
        /** The members elect a master, or too few of them are there. */
        SEEKS_A_MASTER,
        /** The member gave no answer. */
        UNKNOWN,
        /** The member answered, but not with one known state. */
        UNREADABLE
    }

    private static final Set<String> SEEKING = Set.of(
            "Start_transition",
            "Election_suggest",
            "Slave_fake_prepare",
            "Promises_check_done",
            "Wait_for_promises",
            "Accepteds_check_done",
            "Wait_for_accepteds",
            "Master_consensus",
            "Master_dictate");

    // the script in Arakoon.java puts one of these before the name that --who-master prints
    private static final String MASTER_PREFIX = "master ";
    private static final String FOLLOWER_PREFIX = "follows ";

    private static final Pattern STATE = Pattern.compile("((?:master|follows) \\S+)|([A-Z][a-z]+_[a-z_]+)(?:\\s.*)?");

    /** Parses the answer to {@code --node-state}, or to the fallback {@code --who-master}. */
    static MemberState of(Section answer) {
        String text = answer.text().strip();
        if (!answer.ok()) {
            return new MemberState(PaxosStanding.UNKNOWN, true, failure(answer, text));
        }
        Optional<Matcher> state = OutputLines.findOnlyMatch(answer, STATE);
        if (state.isEmpty()) {
            return new MemberState(PaxosStanding.UNREADABLE, true, text.isEmpty() ? "no output" : text);
        }
        String line = state.get().group(state.get().group(1) == null ? 2 : 1);
        if (line.startsWith(MASTER_PREFIX)) {
            return new MemberState(PaxosStanding.LEADS, false, line.substring(MASTER_PREFIX.length()));
        }
        if (line.startsWith(FOLLOWER_PREFIX)) {
            return new MemberState(PaxosStanding.FOLLOWS, false, line.substring(FOLLOWER_PREFIX.length()));
        }
        return new MemberState(standing(line), true, line);
    }

    /** Says why the {@code arakoon} command failed. */
    private static String failure(Section answer, String text) {
        if (answer.killed()) {
            return ProbeTimeouts.NO_ANSWER;
        }
        // arakoon first fetches the member's configuration from the store; it exits if the store has no master
        return text.contains("MasterLookupResult")
                ? "its configuration is in the configuration store, which has no master (%s)".formatted(text)
                : "exit code " + answer.code() + ": " + text;
    }

    private static PaxosStanding standing(String word) {
        return switch (word) {
            case "Stable_master" -> PaxosStanding.LEADS;
            case "Slave_steady_state" -> PaxosStanding.FOLLOWS;
            case "Slave_discovered_other_master" -> PaxosStanding.CATCHES_UP;
            default -> SEEKING.contains(word) ? PaxosStanding.SEEKS_A_MASTER : PaxosStanding.UNREADABLE;
        };
    }

    public boolean leads() {
        return standing == PaxosStanding.LEADS;
    }

    /** Whether the member counts towards the quorum. */
    public boolean isInSync() {
        return standing == PaxosStanding.LEADS || standing == PaxosStanding.FOLLOWS;
    }

    /** Whether the member may get back in sync without a repair. */
    public boolean mayRecover() {
        return standing == PaxosStanding.CATCHES_UP || standing == PaxosStanding.SEEKS_A_MASTER;
    }

    /** Describes the standing, as the end of a sentence about the member. */
    public String trouble() {
        return switch (standing) {
            case LEADS -> "leads";
            case FOLLOWS -> "follows";
            case CATCHES_UP -> "is still catching up with the master (" + said + ")";
            case SEEKS_A_MASTER -> "is looking for a master (" + said + ")";
            case UNKNOWN, UNREADABLE -> "does not report its state: " + said;
        };
    }
}
