package io.quiesce.automation.notifications;

import io.quiesce.automation.notifications.NotificationSettings.GroupAddresses;
import jakarta.mail.internet.AddressException;
import jakarta.mail.internet.InternetAddress;
import java.net.URI;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.stereotype.Component;

/** Looks up the mail addresses, webhooks and deputies of groups. Thread-safe. */
@Component
final class Receivers {

    private static final String PREFIX = "quiesce.notices.";

    private final Map<String, GroupAddresses> groups;
    private final Optional<WebhookProxy> proxy;

    /** @throws NotificationSettingsException if the settings are invalid; the message lists every fault */
    Receivers(NotificationSettings settings, @Value("${spring.mail.host:}") String mailServer) {
        this.groups = settings.groups();
        this.proxy = WebhookProxy.parse(settings.proxy(), settings.noProxy());
        List<String> faults = new ArrayList<>();
        if (proxy.isEmpty() && !settings.proxy().isBlank()) {
            faults.add(PREFIX + "proxy is invalid, expected an address such as http://proxy.example.org:3128, with a"
                    + " port and without a login; it may contain a password, so it is not shown");
        }
        checkPositive(faults, "remind-after", settings.remindAfter());
        checkPositive(faults, "answer-within", settings.answerWithin());
        settings.backOff().forEach(pause -> checkPositive(faults, "back-off", pause));
        if (settings.backOff().isEmpty()) {
            faults.add(PREFIX + "back-off is empty, expected one duration or more, such as 10s,1m,1h");
        }
        boolean mails = groups.values().stream().anyMatch(group -> !group.mail().isEmpty());
        if (mails && mailServer.isBlank()) {
            faults.add("spring.mail.host is not set, expected the mail server that sends to the groups under " + PREFIX
                    + "groups");
        }
        if (mails && !isMailAddress(settings.from())) {
            faults.add(PREFIX
                    + "from is '%s', expected the sender's address, such as quiesce@example.org"
                            .formatted(settings.from()));
        }
        new TreeMap<>(groups).forEach((name, group) -> checkGroup(faults, name, group));
        if (!faults.isEmpty()) {
            throw new NotificationSettingsException(faults);
        }
    }

    private static void checkPositive(List<String> faults, String setting, Duration value) {
        if (value.isZero() || value.isNegative()) {
            faults.add(PREFIX + "%s is %s, expected more than 0".formatted(setting, value));
        }
    }

    private void checkGroup(List<String> faults, String name, GroupAddresses group) {
        String prefix = PREFIX + "groups." + name;
        group.mail().stream()
                .filter(address -> !isMailAddress(address))
                .forEach(address -> faults.add(
                        prefix + ".mail has '%s', expected addresses such as storage@example.org".formatted(address)));
        String webhook = String.valueOf(group.webhook()).strip();
        if (group.hasWebhook() && HomeAddress.webAddress(webhook).isEmpty()) {
            faults.add(prefix + ".webhook is not a URL, expected one that begins with https:// or http://,"
                    + " with special characters of a password percent-encoded;"
                    + " it may be a secret, so it is not shown");
        }
        String deputy = group.deputy();
        if (deputy != null && !groups.containsKey(deputy)) {
            faults.add(prefix + ".deputy is '%s', expected a group under %sgroups".formatted(deputy, PREFIX));
        }
    }

    private static boolean isMailAddress(String address) {
        try {
            new InternetAddress(address, true).validate();
            return address.indexOf('@') > 0;
        } catch (AddressException e) {
            return false;
        }
    }

    boolean hasMail(String group) {
        return !mail(List.of(group)).isEmpty();
    }

    boolean hasWebhook(String group) {
        return settingsOf(List.of(group)).anyMatch(GroupAddresses::hasWebhook);
    }

    /** Returns the routes to these groups: one mail to all of them, and one call to each distinct webhook. */
    public List<NotificationRoute> routes(Collection<String> names) {
        List<NotificationRoute> routes = new ArrayList<>();
        List<String> byMail = names.stream().filter(this::hasMail).toList();
        if (!byMail.isEmpty()) {
            routes.add(NotificationRoute.of(NotificationChannel.MAIL, byMail));
        }
        Map<String, Set<String>> byAddress = new LinkedHashMap<>();
        for (String name : new TreeSet<>(names)) {
            GroupAddresses group = groups.get(name);
            if (group != null && group.hasWebhook()) {
                String address = String.valueOf(group.webhook());
                byAddress.computeIfAbsent(address, any -> new TreeSet<>()).add(name);
            }
        }
        byAddress.values().forEach(sharing -> routes.add(NotificationRoute.of(NotificationChannel.WEBHOOK, sharing)));
        return routes;
    }

    /** Returns the given groups that have neither a mail address nor a webhook. */
    public List<String> groupsWithoutAddress(Collection<String> names) {
        return names.stream()
                .filter(group -> !hasMail(group) && !hasWebhook(group))
                .toList();
    }

    /**
     * Returns the groups to notify. A cluster's own groups replace the default roles only if one of them has an
     * address. Otherwise both are returned, so that the question still reaches somebody.
     */
    public List<String> toAsk(List<String> ofCluster, List<String> roles) {
        return routes(ofCluster).isEmpty()
                ? Stream.concat(ofCluster.stream(), roles.stream()).distinct().toList()
                : ofCluster;
    }

    /** Returns the groups that are also notified when the given groups do not answer. */
    public Set<String> deputies(Collection<String> names) {
        Set<String> deputies = new TreeSet<>();
        settingsOf(names).map(GroupAddresses::deputy).filter(Objects::nonNull).forEach(deputies::add);
        return deputies;
    }

    /** The mail addresses of these groups, each once. */
    List<String> mail(Collection<String> names) {
        Set<String> addresses = new LinkedHashSet<>();
        settingsOf(names).forEach(group -> addresses.addAll(group.mail()));
        return List.copyOf(addresses);
    }

    /** Returns the groups' shared webhook; empty for a mail, or if the webhook was removed from the settings. */
    public Optional<Webhook> webhook(NotificationRoute route) {
        if (route.channel() == NotificationChannel.MAIL) {
            return Optional.empty();
        }
        return settingsOf(route.groups())
                .filter(GroupAddresses::hasWebhook)
                .findFirst()
                .map(group -> new Webhook(
                        new WebhookAddress(
                                URI.create(String.valueOf(group.webhook()).strip())),
                        group.webhookForm(),
                        proxy));
    }

    private Stream<GroupAddresses> settingsOf(Collection<String> names) {
        return names.stream().map(groups::get).filter(Objects::nonNull);
    }
}
