package io.quiesce.core.facts;

import java.util.Locale;

/**
 * Says what a {@link Finding} is about, whatever its wording. Each subject has an enum of codes beside its checks.
 *
 * <p>Ids and the names of values are stored with plans, and the API shows the ids. So a constant keeps its name.
 */
public interface FindingCode {

    /** Returns the name of the enum constant. */
    String name();

    /** Returns the start of the ids of this enum, such as {@code host}. */
    String prefix();

    FindingTemplate template();

    /**
     * Whether a warning with this code is only a note during a power failure, so that any shutdown approved in advance
     * proceeds. Return true for each new warning, unless proceeding costs more data than
     * the power cut. Otherwise an upgrade could add a warning that an existing approval does not cover.
     */
    default boolean isNoteOnBattery() {
        return false;
    }

    /** Whether this code says that something could not be checked. Plans list such notes first, under "Not checked". */
    default boolean isNotChecked() {
        return false;
    }

    /** Returns the stable id, such as {@code host.clock-skew}. */
    default String id() {
        return prefix() + "." + name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    /** Returns the sentence for these values, which come in the order of {@link FindingTemplate#names}. */
    default String text(Object... values) {
        return template().fill(values);
    }
}
