package io.quiesce.remote.power;

import java.util.Arrays;
import java.util.Optional;

/** The requests to a BMC, each with its command line for the transcript. */
enum PowerRequest {
    STATE("state", "Ask the BMC for the power state"),
    /** Reads the host's UUID, if the BMC reports one. */
    UUID("uuid", "Ask the BMC which host it controls"),
    ON("on", "Power on through the BMC"),
    /** The power is cut. */
    FORCE_OFF("force-off", "Cut the power through the BMC");

    private final String word;
    private final String label;

    PowerRequest(String word, String label) {
        this.word = word;
        this.label = label;
    }

    String label() {
        return label;
    }

    /** Whether the request changes nothing, so that it is safe to send at any time and to repeat. */
    boolean isReadOnly() {
        return this == STATE || this == UUID;
    }

    /** Returns the command line for the transcript; {@link #parse} parses it. */
    String line() {
        return "power " + word;
    }

    String id() {
        return "power-" + word;
    }

    static Optional<PowerRequest> parse(String line) {
        return Arrays.stream(values())
                .filter(request -> request.line().equals(line))
                .findFirst();
    }
}
