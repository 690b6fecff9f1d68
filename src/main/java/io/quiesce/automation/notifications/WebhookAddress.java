package io.quiesce.automation.notifications;

import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Base64;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/** The URL of a webhook, which may contain a login. It is a secret: the URL alone is enough to post to the channel. */
record WebhookAddress(URI configured) {

    private static final String MASK = "****";

    /** Shorter parts of a path, such as {@code api}, are no tokens. Masking them would garble ordinary words. */
    private static final int MIN_TOKEN_LENGTH = 8;

    /** Returns the URL without the login, which a proxy would otherwise see in the request line. */
    URI withoutLogin() {
        String login = configured.getRawUserInfo();
        return login == null ? configured : URI.create(configured.toString().replaceFirst("//[^@]*@", "//"));
    }

    /** Returns the value of the header {@code Authorization}; empty if the URL has no login. */
    Optional<String> authorization() {
        return encodedLogin().map(login -> "Basic " + login);
    }

    private Optional<String> encodedLogin() {
        return Optional.ofNullable(configured.getUserInfo())
                .map(login -> login.contains(":") ? login : login + ":")
                .map(login -> Base64.getEncoder().encodeToString(login.getBytes(StandardCharsets.UTF_8)));
    }

    /** Masks every part of this address in a server's response. Error pages often repeat the request. */
    String maskIn(String text) {
        String masked = text;
        for (String secret : secrets()) {
            masked = masked.replace(secret, MASK);
        }
        return masked;
    }

    /** The longest come first, so that masking a part leaves nothing of the whole. */
    private List<String> secrets() {
        Stream<String> login = Stream.of(configured.getRawUserInfo(), configured.getUserInfo())
                .filter(Objects::nonNull)
                .flatMap(each -> Arrays.stream(each.split(":", 2)));
        List<String> resource = Stream.of(
                        configured.getRawPath(), configured.getPath(), configured.getRawQuery(), configured.getQuery())
                .filter(each -> each != null && each.length() > 1)
                .toList();
        Stream<String> tokens = resource.stream()
                .flatMap(each -> Arrays.stream(each.split("[/&=]")))
                .filter(part -> part.length() >= MIN_TOKEN_LENGTH);
        return Stream.of(login, encodedLogin().stream(), resource.stream(), tokens, Stream.of(configured.getHost()))
                .flatMap(each -> each)
                .filter(secret -> !secret.isEmpty())
                .sorted(Comparator.comparingInt(String::length).reversed())
                .toList();
    }

    @Override
    public String toString() {
        return MASK;
    }
}
