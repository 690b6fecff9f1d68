package io.quiesce.core.facts;

/** The result of a check, as a monitoring plugin gives it. The constants are ordered from best to worst. */
public enum CheckStatus {
    OK,
    WARNING,
    UNKNOWN,
    CRITICAL;

    public static CheckStatus ofExitCode(int code) {
        return switch (code) {
            case 0 -> OK;
            case 1 -> WARNING;
            case 2 -> CRITICAL;
            default -> UNKNOWN;
        };
    }

    public boolean isWorseThan(CheckStatus other) {
        return compareTo(other) > 0;
    }
}
