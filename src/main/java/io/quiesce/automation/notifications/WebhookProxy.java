package io.quiesce.automation.notifications;

import java.net.InetSocketAddress;
import java.net.ProxySelector;
import java.net.URI;
import java.net.http.HttpClient;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/**
 * The HTTP proxy for webhooks. No other connection of Quiesce uses it.
 *
 * @param directHosts the hosts that are reached without the proxy; a name also covers its subdomains
 */
record WebhookProxy(String host, int port, List<String> directHosts) {

    private static final int MAX_PORT = 65_535;

    WebhookProxy {
        directHosts = directHosts.stream()
                .map(name -> name.strip().toLowerCase(Locale.ROOT).replaceFirst("^\\*?\\.", ""))
                .toList();
    }

    /** Returns empty unless the address has the form {@code http://host:port}. */
    static Optional<WebhookProxy> parse(String address, List<String> directHosts) {
        return HomeAddress.webAddress(address.strip())
                .filter(uri -> uri.getScheme().equalsIgnoreCase("http") && HomeAddress.isBare(uri))
                .filter(uri -> uri.getPort() > 0 && uri.getPort() <= MAX_PORT)
                .filter(uri -> uri.getRawPath().length() <= 1)
                .map(uri -> new WebhookProxy(uri.getHost(), uri.getPort(), directHosts));
    }

    ProxySelector selectorFor(URI webhook) {
        String target = webhook.getHost().toLowerCase(Locale.ROOT);
        boolean isDirect = directHosts.stream().anyMatch(name -> target.equals(name) || target.endsWith("." + name));
        return isDirect ? HttpClient.Builder.NO_PROXY : ProxySelector.of(new InetSocketAddress(host, port));
    }
}
