package io.quiesce.automation.notifications.message;

import java.time.Instant;
import java.util.List;

/** Notifications of a run on {@code ovs-east} that has been waiting since 03:00. */
public final class Notices {

    public static final Instant THREE = Instant.parse("2026-03-01T03:00:00Z");

    private Notices() {}

    public static Notice question() {
        return of(NoticeKind.QUESTION, NoticeStage.FIRST, "Approve the plan to shut down ovs-east?");
    }

    public static Notice of(NoticeKind kind, NoticeStage stage, String what) {
        return new Notice(
                kind,
                stage,
                "r1",
                "t1",
                "ovs-east",
                "",
                "Open vStorage: shut down environment",
                what,
                kind == NoticeKind.QUESTION ? what : "",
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
