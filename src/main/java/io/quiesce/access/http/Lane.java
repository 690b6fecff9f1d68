package io.quiesce.access.http;

import jakarta.servlet.http.HttpServletRequest;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;

/**
 * A class of requests with its own concurrency limit. One caller gets only a share of the slots, so that others still
 * get through. All requests without a login count as one caller.
 */
enum Lane {
    ORDINARY("requests", 128, 64),
    UPLOAD("uploads", 1, 1),
    /** Parsed JSON takes about twenty times its size. */
    LARGE_BODY("large requests", 4, 2),
    LARGE_URGENT_BODY("large answers", 6, 2),
    EXPORT("exports", 2, 1),
    SEARCH("searches", 8, 4),
    STREAM("event streams", 200, 50);

    /** Bodies up to this size need no extra limit: they fit into memory even if every thread holds one. */
    private static final int SMALL_BODY_BYTES = 16 * 1024;

    private static final String ENGINE = "/(engine-rest(/engine/[^/]+)?|camunda/api/engine/engine/[^/]+)";
    /** Power reports, aborts and answers. */
    private static final Pattern URGENT =
            Pattern.compile("/power-failure|(/api/v1)?/runs/[^/]+/(abort|questions/[^/]+)|" + ENGINE
                    + "/task/[^/]+/(submit-form|complete|claim)");

    private static final Pattern EXPORTS = Pattern.compile(
            "/(runs\\.csv|audit\\.(csv|json)|audit/export\\.zip|runbooks/[^/]+/download|runs/[^/]+/(record\\.(html|json)|log\\.txt|reports/.+)"
                    + "|(api/v1/)?runs/[^/]+/support-bundle\\.json)");
    private static final Pattern SEARCHES =
            Pattern.compile("/(audit|(api/v1/)?runs|runs/[^/]+/commands)|" + ENGINE + "/history/.*");
    private static final Pattern STREAMS = Pattern.compile("/runs/[^/]+/events");

    final String plural;
    final int slots;
    final int share;

    Lane(String plural, int slots, int share) {
        this.plural = plural;
        this.slots = slots;
        this.share = share;
    }

    /** Returns the lanes in which a request needs a slot, in the order in which all requests take them. */
    static List<Lane> neededBy(HttpServletRequest request) {
        String path = request.getServletPath() + (request.getPathInfo() == null ? "" : request.getPathInfo());
        boolean isRead = List.of("GET", "HEAD").contains(request.getMethod());
        // in HTTP/1, a request without either header has no body (RFC 9112, section 6.3)
        boolean isLengthUnknown = request.getHeader("Transfer-Encoding") != null
                || (!request.getProtocol().startsWith("HTTP/1")
                        && !isRead
                        && request.getContentLengthLong() < 0
                        && request.getContentType() != null);
        boolean isLarge = request.getContentLengthLong() > SMALL_BODY_BYTES || isLengthUnknown;
        if (!isRead && URGENT.matcher(path).matches()) {
            return isLarge ? List.of(LARGE_URGENT_BODY) : List.of();
        }
        if (isRead && STREAMS.matcher(path).matches()) {
            return List.of(STREAM);
        }

        List<Lane> lanes = new ArrayList<>(List.of(ORDINARY));
        if (BodyLimit.isDeployment(request)) {
            lanes.add(UPLOAD);
        } else if (isLarge) {
            lanes.add(LARGE_BODY);
        }
        if (isRead && EXPORTS.matcher(path).matches()) {
            lanes.add(EXPORT);
        } else if ((isRead || !path.endsWith("/runs")) && SEARCHES.matcher(path).matches()) {
            lanes.add(SEARCH);
        }
        return lanes;
    }
}
