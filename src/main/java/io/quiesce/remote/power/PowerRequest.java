package io.quiesce.remote.power;

import java.util.Arrays;
import java.util.Optional;

/** The requests to a BMC, each with its command line for the transcript. */
enum PowerRequest {
    STATE("state"),
    /** Reads the host's UUID, if the BMC reports one. */
    UUID("uuid"),
    ON("on"),
    /** The power is cut. */
    FORCE_OFF("force-off");

    private final String word;

    PowerRequest(String word) {
        this.word = word;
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
