package io.quiesce.automation.notifications;

import java.time.Instant;
import java.util.List;

/** Notifications of a run on {@code ovs-east} that has been waiting since 03:00. */
public final class SampleNotifications {

    public static final Instant THREE = Instant.parse("2026-03-01T03:00:00Z");

    private SampleNotifications() {}

    public static Notification question() {
        return of(NotificationKind.QUESTION, NotificationStage.FIRST, "Approve the plan to shut down ovs-east?");
    }

    public static Notification of(NotificationKind kind, NotificationStage stage, String what) {
        return new Notification(
                kind,
                stage,
                "r1",
                "t1",
                "ovs-east",
                "",
                "Open vStorage: shut down environment",
                what,
                kind == NotificationKind.QUESTION ? what : "",
                "",
                List.of("operator", "approver"),
                "bob",
                THREE,
                THREE.plusSeconds(60),
                "https://quiesce.example.org/?a=1&task=t1",
                "",
                "");
    }
}
