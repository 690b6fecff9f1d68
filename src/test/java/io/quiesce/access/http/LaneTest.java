package io.quiesce.access.http;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quiesce.core.refusal.RequestRefused;
import java.time.Duration;
import java.util.stream.Collectors;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.springframework.mock.web.MockHttpServletRequest;

class LaneTest {

    @ParameterizedTest
    @CsvSource({
        "GET, /, 0, ORDINARY",
        "GET, /runs.csv, 0, ORDINARY EXPORT",
        "GET, /audit/export.zip, 0, ORDINARY EXPORT",
        "GET, /runs/1/record.html, 0, ORDINARY EXPORT",
        "GET, /runs/1/log.txt, 0, ORDINARY EXPORT",
        "GET, /audit, 0, ORDINARY SEARCH",
        "POST, /engine-rest/history/process-instance, 20000, ORDINARY LARGE_BODY SEARCH",
        "POST, /api/v1/runs, 100, ORDINARY",
        "GET, /runs/1/events, 0, STREAM",
        "POST, /power-failure, 100, ''",
        "POST, /runs/1/abort, 100, ''",
        "POST, /engine-rest/task/1/submit-form, 20000, LARGE_URGENT_BODY"
    })
    void aRequestNeedsThePlacesOfItsKind(String method, String path, int bytes, String lanes) {
        MockHttpServletRequest request = new MockHttpServletRequest(method, path);
        request.setServletPath(path);
        request.setContent(new byte[bytes]);

        assertThat(Lane.neededBy(request).stream().map(Lane::name).collect(Collectors.joining(" ")))
                .isEqualTo(lanes);
    }

    @ParameterizedTest
    @CsvSource({
        "GET, HTTP/1.1, , false",
        "POST, HTTP/1.1, , false",
        "GET, HTTP/2.0, , false",
        "POST, HTTP/2.0, , true",
        "POST, HTTP/1.1, chunked, true"
    })
    void aRequestWithoutALengthIsLargeOnlyIfItMayHaveABody(
            String method, String protocol, String encoding, boolean isLarge) {
        MockHttpServletRequest request = new MockHttpServletRequest(method, "/");
        request.setProtocol(protocol);
        request.setContentType("application/json");
        if (encoding != null) {
            request.addHeader("Transfer-Encoding", encoding);
        }

        assertThat(Lane.neededBy(request).contains(Lane.LARGE_BODY)).isEqualTo(isLarge);
    }

    @ParameterizedTest
    @EnumSource
    void oneCallerGetsItsShareAndAllTogetherGetThePlaces(Lane lane) {
        LaneSlots places = new LaneSlots(lane);
        for (int taken = 0; taken < lane.slots; taken++) {
            places.take("caller " + taken / lane.share, Duration.ZERO);
        }

        assertRefused(places, "caller 0", RequestRefused.Kind.TOO_MANY);
        assertRefused(places, "newcomer", RequestRefused.Kind.UNAVAILABLE);

        places.release("caller 0");
        places.take("newcomer", Duration.ZERO);
        assertRefused(places, "latecomer", RequestRefused.Kind.UNAVAILABLE);
    }

    private static void assertRefused(LaneSlots places, String caller, RequestRefused.Kind kind) {
        assertThatThrownBy(() -> places.take(caller, Duration.ZERO))
                .isInstanceOfSatisfying(
                        RequestRefused.class,
                        refused -> assertThat(refused.kind()).isEqualTo(kind));
    }
}
