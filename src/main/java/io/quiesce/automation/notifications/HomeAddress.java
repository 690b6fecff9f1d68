package io.quiesce.automation.notifications;

import java.net.URI;
import java.net.URISyntaxException;
import java.util.List;
import java.util.Optional;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.stereotype.Component;

/** The URL at which people reach Quiesce, such as {@code https://quiesce.example.org}. The administrator sets it. */
@Component
public final class HomeAddress {

    private final String address;

    public HomeAddress(@Value("${quiesce.address:}") String address) {
        this.address = address.strip().replaceFirst("/+$", "");
        if (!this.address.isEmpty()
                && webAddress(this.address).filter(HomeAddress::isBare).isEmpty()) {
            throw new NotificationSettingsException(
                    List.of("quiesce.address is '%s', expected an address such as https://quiesce.example.org"
                            .formatted(address)));
        }
    }

    public boolean isSet() {
        return !address.isEmpty();
    }

    /** Returns the link to the question and its answer buttons; empty if no address is set. */
    public String questionUrl(String run, String task) {
        return isSet() ? runUrl(run) + "#question-" + task : "";
    }

    /** Returns the link to the run's page; empty if no address is set. */
    public String runUrl(String run) {
        return pageUrl("runs/" + run);
    }

    /** Returns the link to the front page; empty if no address is set. */
    public String frontPageUrl() {
        return pageUrl("");
    }

    /** Returns the link to a page such as {@code runs}; empty if no address is set. */
    public String pageUrl(String page) {
        return isSet() ? address + "/" + page : "";
    }

    static boolean isBare(URI uri) {
        return uri.getRawQuery() == null && uri.getRawFragment() == null && uri.getRawUserInfo() == null;
    }

    /** Returns empty unless the text is an HTTP or HTTPS address with a host. */
    static Optional<URI> webAddress(String text) {
        try {
            URI uri = new URI(text);
            boolean isHttp = "https".equalsIgnoreCase(uri.getScheme()) || "http".equalsIgnoreCase(uri.getScheme());
            return isHttp && uri.getHost() != null ? Optional.of(uri) : Optional.empty();
        } catch (URISyntaxException e) {
            return Optional.empty();
        }
    }
}
