package io.quiesce.automation.notifications;

import java.time.Clock;
import java.time.Instant;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import org.springframework.stereotype.Component;

/**
 * Sends a notification to every group, so that an administrator can check delivery. Stores nothing and does not retry.
 */
@Component
public final class NotificationTester {

    private final Receivers receivers;
    private final Delivery delivery;
    private final NotificationSender sender;
    private final HomeAddress home;
    private final NotificationSettings settings;
    private final Clock clock;

    NotificationTester(
            Receivers receivers,
            Delivery delivery,
            NotificationSender sender,
            HomeAddress home,
            NotificationSettings settings,
            Clock clock) {
        this.receivers = receivers;
        this.delivery = delivery;
        this.sender = sender;
        this.home = home;
        this.settings = settings;
        this.clock = clock;
    }

    /**
     * The outcome of one message.
     *
     * @param means {@code mail} or {@code webhook}
     * @param problem why the message did not arrive; empty if the server accepted it
     */
    public record Result(List<String> groups, String means, String problem) {

        public Result {
            groups = List.copyOf(groups);
        }
    }

    /**
     * Sends the test notification to all groups in parallel, and waits for the servers.
     *
     * @param person who asked for it
     * @return one result for each message; empty if no group has an address
     */
    public List<Result> send(String person) {
        String key = UUID.randomUUID().toString();
        String what = "This is a test notification from Quiesce";
        String detail = "Requested by %s. No action needed.".formatted(person);
        Notification notification = Notification.announcement(
                NotificationKind.TEST, "", key, "", what, detail, Instant.now(clock), home.frontPageUrl());
        List<NotificationRoute> routes = receivers.routes(settings.groups().keySet());
        List<CompletableFuture<Result>> results = routes.stream()
                .map(route -> CompletableFuture.supplyAsync(() -> result(route, notification), delivery::execute))
                .toList();
        return results.stream().map(CompletableFuture::join).toList();
    }

    private Result result(NotificationRoute route, Notification notification) {
        String problem;
        try {
            Receipt receipt = sender.send(route, notification, "test-" + notification.subject(), List.of());
            problem = receipt.deferred().isEmpty() ? "" : receipt.deferral();
        } catch (DeliveryFailedException e) {
            problem = e.reason();
        }
        return new Result(route.groups(), route.word(), problem);
    }
}
