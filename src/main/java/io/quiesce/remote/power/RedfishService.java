package io.quiesce.remote.power;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import io.quiesce.core.basics.Json;
import io.quiesce.inventory.Bmc.Redfish;
import io.quiesce.inventory.RedfishLogin;
import java.net.URI;
import java.net.URISyntaxException;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The resources and actions of one BMC, as JSON (DMTF DSP0266). An instance serves one power request on one thread.
 * Closing it ends the session, if one was opened.
 */
final class RedfishService implements AutoCloseable {

    private static final String SERVICE = "/redfish/v1/";

    /** The schema's path for sessions. It is used unless the BMC's service root names another. */
    private static final String SESSIONS = SERVICE + "SessionService/Sessions";

    private static final Pattern TITLE = Pattern.compile("<title>([^<]*)</title>", Pattern.CASE_INSENSITIVE);
    private static final int UNAUTHORIZED = 401;
    private static final int FORBIDDEN = 403;

    /** Redirects that ask the client to repeat the request elsewhere. The BMC has not executed it. */
    private static final Set<Integer> REDIRECTS = Set.of(307, 308);

    private static final int UNAVAILABLE = 503;

    /** The timeout for the logout. If the logout fails, the session expires some minutes later. */
    private static final Duration LOGOUT = Duration.ofSeconds(3);

    private final Redfish settings;
    private final String root;
    private final Secret password;
    private final RedfishWire wire;
    private final Duration timeout;
    private @Nullable Session session;

    /** An open session. The token is as secret as the password. */
    private record Session(Secret token, Optional<URI> logout) {}

    /**
     * @param timeout the timeout for one query
     * @param limit the time for all requests together, counted from now
     */
    RedfishService(Redfish settings, Secret password, HttpClient client, Duration timeout, Duration limit) {
        this.settings = settings;
        this.root = settings.url().toString().replaceFirst("/+$", "");
        this.password = password;
        this.wire = new RedfishWire(settings.url(), client, limit);
        this.timeout = timeout;
        wire.hide(password);
    }

    /** @param path encoded, beginning with a slash */
    JsonNode get(String path) throws PowerRequestException {
        URI uri = uri(root + path);
        HttpResponse<String> response = wire.send(authorized(uri).GET().build(), timeout);
        if (response.statusCode() / 100 == 3) {
            response = wire.send(authorized(redirectTarget(uri, response)).GET().build(), timeout);
        }
        return read(path, response);
    }

    /**
     * Posts an action once and never retries it. Waits for all the remaining time, because the action's effect is
     * unknown without a response.
     *
     * @param path encoded, beginning with a slash
     */
    void postAction(String path, JsonNode body) throws PowerRequestException {
        HttpResponse<String> response =
                wire.send(jsonPost(authorized(uri(root + path)), body.toString()), wire.timeLeft());
        int status = response.statusCode();
        if (status / 100 == 2) {
            return;
        }
        if (status == UNAUTHORIZED) {
            throw loginRefused(response);
        }
        boolean certainlyNot = status / 100 == 4 || status == UNAVAILABLE || REDIRECTS.contains(status);
        String what = "%s answered %d to %s%s".formatted(this, status, path, errorDetail(response.body()));
        throw certainlyNot ? PowerRequestException.refused(what) : PowerRequestException.unclear(what);
    }

    private HttpRequest.Builder authorized(URI uri) throws PowerRequestException {
        if (settings.login() == RedfishLogin.BASIC) {
            Secret credentials = password.basicCredentials(settings.user());
            wire.hide(credentials);
            return anonymous(uri).header("Authorization", "Basic " + credentials.revealed());
        }
        if (session == null) {
            session = logIn();
        }
        return anonymous(uri).header("X-Auth-Token", session.token().revealed());
    }

    private static HttpRequest.Builder anonymous(URI uri) {
        return HttpRequest.newBuilder(uri).header("Accept", "application/json").header("OData-Version", "4.0");
    }

    private static HttpRequest jsonPost(HttpRequest.Builder builder, String body) {
        return builder.header("Content-Type", "application/json")
                .POST(HttpRequest.BodyPublishers.ofString(body))
                .build();
    }

    private Session logIn() throws PowerRequestException {
        String sessions = sessionsPath();
        URI uri = uri(root + sessions);
        String body = password.sessionRequest(settings.user());
        HttpResponse<String> response = wire.send(jsonPost(anonymous(uri), body), timeout);
        if (REDIRECTS.contains(response.statusCode())) {
            uri = redirectTarget(uri, response);
            response = wire.send(jsonPost(anonymous(uri), body), timeout);
        }
        int status = response.statusCode();
        if (status == UNAUTHORIZED || status == FORBIDDEN) {
            throw loginRefused(response);
        }
        if (status / 100 != 2) {
            throw PowerRequestException.refused("%s opened no session: it answered %d to %s%s"
                    .formatted(this, status, sessions, errorDetail(response.body())));
        }
        String token = response.headers().firstValue("X-Auth-Token").orElse("");
        if (token.isEmpty()) {
            throw PowerRequestException.refused("%s opened a session and gave no token for it".formatted(this));
        }
        Session opened = new Session(Secret.token(token), logoutUri(uri, response));
        wire.hide(opened.token());
        return opened;
    }

    /**
     * Reads the path for sessions from the service root, which needs no login (DSP0266, "Session login"). iDRAC 7 and 8
     * use a different path from other BMCs.
     */
    private String sessionsPath() throws PowerRequestException {
        HttpResponse<String> response =
                wire.send(anonymous(uri(root + SERVICE)).GET().build(), timeout);
        if (response.statusCode() != 200) {
            return SESSIONS;
        }
        String link = tree(response.body()).at("/Links/Sessions/@odata.id").asText("");
        return isServiceLink(link) ? link.replaceFirst("/+$", "") : SESSIONS;
    }

    /** Whether a link leads to a resource of the same service. */
    static boolean isServiceLink(String link) {
        return link.startsWith(SERVICE) && !link.contains("..");
    }

    /** Returns the logout URI. It must be a session of the same BMC, because the token is sent there. */
    private static Optional<URI> logoutUri(URI sessions, HttpResponse<String> response) {
        String below = sessions.getRawPath().replaceFirst("/+$", "") + "/";
        return Stream.concat(
                        response.headers().firstValue("Location").stream(),
                        Stream.of(tree(response.body()).path("@odata.id").asText("")))
                .flatMap(link -> resolved(sessions, link).stream())
                .filter(to -> isSameOrigin(sessions, to) && to.getRawPath().startsWith(below))
                .findFirst();
    }

    private static Optional<URI> resolved(URI uri, String link) {
        try {
            return Optional.of(uri.resolve(new URI(link)));
        } catch (URISyntaxException e) {
            return Optional.empty();
        }
    }

    /** Logs out, because a BMC allows only a few open sessions. */
    @Override
    public void close() {
        Session open = session;
        if (open != null && open.logout().isPresent()) {
            session = null;
            HttpRequest logout = anonymous(open.logout().get())
                    .header("X-Auth-Token", open.token().revealed())
                    .timeout(LOGOUT)
                    .DELETE()
                    .build();
            wire.sendLast(logout, LOGOUT);
        }
    }

    private URI uri(String text) throws PowerRequestException {
        try {
            return new URI(text);
        } catch (URISyntaxException e) {
            throw PowerRequestException.refused("%s has no such address: '%s'".formatted(this, wire.excerpt(text)));
        }
    }

    /** Allows a redirect within the BMC only, to protect the password. Some redirect to add a trailing slash. */
    private URI redirectTarget(URI uri, HttpResponse<String> response) throws PowerRequestException {
        String location = response.headers().firstValue("Location").orElse("");
        URI target = uri.resolve(uri(location));
        if (location.isEmpty() || !isSameOrigin(uri, target)) {
            throw PowerRequestException.refused("%s answered %d and redirects to '%s', where no password is sent"
                    .formatted(this, response.statusCode(), wire.excerpt(location)));
        }
        return target;
    }

    static boolean isSameOrigin(URI uri, URI to) {
        return origin(uri).equalsIgnoreCase(origin(to));
    }

    /** Leaves out the default port, which a URL may or may not spell out. */
    private static String origin(URI uri) {
        return (uri.getScheme() + "://" + uri.getRawAuthority())
                .replaceFirst("(?i)^(http://.*):80$|^(https://.*):443$", "$1$2");
    }

    /** Prepares the BMC's text for a message, see {@link RedfishWire#excerpt}. */
    String excerpt(String text) {
        return wire.excerpt(text);
    }

    private JsonNode read(String path, HttpResponse<String> response) throws PowerRequestException {
        int status = response.statusCode();
        if (status == UNAUTHORIZED || status == FORBIDDEN) {
            throw loginRefused(response);
        }
        if (status != 200) {
            throw PowerRequestException.refused(
                    "%s answered %d to %s%s".formatted(this, status, path, errorDetail(response.body())));
        }
        JsonNode resource = tree(response.body());
        if (resource.isObject()) {
            return resource;
        }
        throw PowerRequestException.refused("%s answered %s with something other than a Redfish resource: '%s'"
                .formatted(this, path, wire.excerpt(response.body())));
    }

    /** Quotes the BMC's message: a valid login may still lack a privilege, a licence or a password change. */
    private PowerRequestException loginRefused(HttpResponse<String> response) {
        String what = response.statusCode() == FORBIDDEN
                ? "%s forbids this to '%s' (%d)%s"
                : "%s refused the login of '%s' (%d)%s";
        return PowerRequestException.loginRefused(
                what.formatted(this, settings.user(), response.statusCode(), errorDetail(response.body())));
    }

    /** Extracts the error message from a Redfish error body or an HTML page. */
    private String errorDetail(String body) {
        JsonNode answer = tree(body);
        String message = answer.isContainerNode() ? messages(answer) : text(body);
        return message.isBlank() ? "" : ": " + wire.excerpt(message);
    }

    private static String messages(JsonNode answer) {
        JsonNode error = answer.path("error");
        Stream<JsonNode> more = Stream.of(error, answer)
                .map(place -> place.path("@Message.ExtendedInfo").path(0))
                .flatMap(info -> Stream.of(info.path("Message"), info.path("MessageId")));
        return Stream.concat(Stream.of(error.path("message")), more)
                .map(text -> text.asText("").strip())
                .filter(text -> !text.isEmpty())
                .distinct()
                .collect(Collectors.joining(" "));
    }

    /** The title of a page, or all of its text. */
    private static String text(String page) {
        Matcher title = TITLE.matcher(page);
        return title.find() ? title.group(1) : page.replaceAll("<[^<>]*>", " ");
    }

    /** Returns a missing node for invalid JSON. Callers show the body, which helps more than the parser's error. */
    private static JsonNode tree(String text) {
        return Json.parse(text).orElse(MissingNode.getInstance());
    }

    /** Names the BMC in messages for the operator. */
    @Override
    public String toString() {
        return wire.toString();
    }
}
