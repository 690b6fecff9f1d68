package io.quiesce.lab.bmc;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * An HTTP response of a BMC.
 *
 * @param body a resource, or the error object of DSP0266; empty with status 204
 */
public record BmcResponse(int status, Map<String, String> headers, Optional<ObjectNode> body) {

    public BmcResponse {
        headers = Map.copyOf(headers);
    }

    static BmcResponse resource(ObjectNode resource) {
        return new BmcResponse(200, Map.of(), Optional.of(resource));
    }

    /** The response to an accepted reset or a logout. Recorded in redfish-sushy-reset-on.txt and -graceful.txt. */
    static BmcResponse noContent() {
        return new BmcResponse(204, Map.of(), Optional.empty());
    }

    static BmcResponse created(ObjectNode resource) {
        return new BmcResponse(
                201, Map.of("Location", resource.path("@odata.id").asText()), Optional.of(resource));
    }

    BmcResponse withHeader(String header, String value) {
        Map<String, String> more = new TreeMap<>(headers);
        more.put(header, value);
        return new BmcResponse(status, more, body);
    }
}
