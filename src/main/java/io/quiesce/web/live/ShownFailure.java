package io.quiesce.web.live;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.Optional;

/**
 * The failure that kept an ended run from doing all its work, as the person who skipped it or gave up has read it.
 *
 * @param run the run whose step failed: the one on the page, or its child
 * @param headline follows the name of the cluster
 * @param cause what went wrong, in one or more sentences
 */
public record ShownFailure(String run, String headline, String cause) {

    /** @param shown the values that the question showed */
    static Optional<ShownFailure> of(String run, JsonNode shown) {
        JsonNode failure = shown.path("failure");
        return Optional.ofNullable(failure.path("headline").textValue())
                .map(headline ->
                        new ShownFailure(run, headline, failure.at("/text").asText()));
    }
}
