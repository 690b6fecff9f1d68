package io.quiesce.lab.bmc;

import java.util.Map;
import java.util.Optional;

/**
 * An HTTP request to a BMC.
 *
 * @param path the decoded path, without a trailing slash
 * @param headers the header values by lower-case name
 */
public record BmcRequest(String method, String path, Map<String, String> headers, String body) {

    public BmcRequest {
        path = path.length() > 1 && path.endsWith("/") ? path.substring(0, path.length() - 1) : path;
        headers = Map.copyOf(headers);
    }

    Optional<String> header(String name) {
        return Optional.ofNullable(headers.get(name));
    }

    boolean hasMethod(String wanted) {
        return method.equals(wanted);
    }
}
