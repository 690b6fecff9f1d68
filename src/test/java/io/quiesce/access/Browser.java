package io.quiesce.access;

import java.io.IOException;
import java.net.CookieManager;
import java.net.CookiePolicy;
import java.net.HttpCookie;
import java.net.URI;
import java.net.URLEncoder;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublisher;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.Map;
import java.util.stream.Collectors;

/** An HTTP client that keeps cookies, follows no redirect, and uses Basic authentication if given a login. */
public final class Browser {

    private final String root;
    private final CookieManager cookies = new CookieManager(null, CookiePolicy.ACCEPT_ALL);
    private final HttpClient client =
            HttpClient.newBuilder().cookieHandler(cookies).build();
    private final String[] always;

    private Browser(String root, String... always) {
        this.root = root;
        this.always = always;
    }

    static Browser anonymous(int port) {
        return new Browser("http://127.0.0.1:" + port);
    }

    static Browser basic(int port, String user, String password) {
        String login = Base64.getEncoder().encodeToString((user + ":" + password).getBytes(StandardCharsets.UTF_8));
        return new Browser("http://127.0.0.1:" + port, "Authorization", "Basic " + login);
    }

    static Browser bearer(int port, String token) {
        return new Browser("http://127.0.0.1:" + port, "Authorization", "Bearer " + token);
    }

    String root() {
        return root;
    }

    public HttpResponse<String> get(String path, String... headers) {
        return send(request(path, headers).GET());
    }

    HttpResponse<String> delete(String path, String... headers) {
        return send(request(path, headers).DELETE());
    }

    public HttpResponse<String> post(String path, String json, String... headers) {
        return post(path, "application/json", BodyPublishers.ofString(json), headers);
    }

    public HttpResponse<String> post(String path, String type, BodyPublisher body, String... headers) {
        return send(request(path, headers).header("Content-Type", type).POST(body));
    }

    HttpResponse<String> put(String path, String json, String... headers) {
        return send(request(path, headers)
                .header("Content-Type", "application/json")
                .PUT(BodyPublishers.ofString(json)));
    }

    HttpResponse<String> form(String path, Map<String, String> fields, String... headers) {
        String body = fields.entrySet().stream()
                .map(field -> field.getKey() + "=" + URLEncoder.encode(field.getValue(), StandardCharsets.UTF_8))
                .collect(Collectors.joining("&"));
        return send(request(path, headers)
                .header("Content-Type", "application/x-www-form-urlencoded")
                .POST(BodyPublishers.ofString(body)));
    }

    public HttpResponse<String> upload(String path, String fileName, String text) {
        String body = """
                --frontier\r
                Content-Disposition: form-data; name="deployment-name"\r
                \r
                decide\r
                --frontier\r
                Content-Disposition: form-data; name="data"; filename="%s"\r
                Content-Type: text/xml\r
                \r
                %s\r
                --frontier--\r
                """.formatted(fileName, text);
        return send(request(path)
                .header("Content-Type", "multipart/form-data; boundary=frontier")
                .POST(BodyPublishers.ofString(body)));
    }

    /** Logs in to a Camunda application as its page does. All users have the lab's password. */
    HttpResponse<String> logIn(String application, String login) {
        get("/camunda/app/" + application + "/default/");
        return form(
                "/camunda/api/admin/auth/user/default/login/" + application,
                Map.of("username", login, "password", "lab"),
                tokenHeader());
    }

    /** The header that Camunda's pages send with each change. */
    public String[] tokenHeader() {
        return new String[] {"X-XSRF-TOKEN", cookie("XSRF-TOKEN")};
    }

    String cookie(String name) {
        return cookies.getCookieStore().getCookies().stream()
                .filter(cookie -> cookie.getName().equals(name))
                .map(HttpCookie::getValue)
                .findFirst()
                .orElse("");
    }

    private HttpRequest.Builder request(String path, String... headers) {
        HttpRequest.Builder request = HttpRequest.newBuilder(URI.create(root + path));
        if (always.length > 0) {
            request.headers(always);
        }
        if (headers.length > 0) {
            request.headers(headers);
        }
        return request;
    }

    private HttpResponse<String> send(HttpRequest.Builder request) {
        try {
            return client.send(request.build(), BodyHandlers.ofString());
        } catch (IOException broken) {
            throw new AssertionError(broken);
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
            throw new AssertionError(interrupted);
        }
    }
}
