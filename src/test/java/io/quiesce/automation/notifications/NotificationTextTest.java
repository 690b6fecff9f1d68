package io.quiesce.automation.notifications;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

/** Tests the wording of notifications, which people may read on a phone at three in the morning. */
class NotificationTextTest {

    @Test
    void saysWhatIsAskedOfWhichCluster() {
        assertThat(NotificationText.title(SampleNotifications.question()))
                .isEqualTo("ovs-east: Approve the plan to shut down ovs-east?");
    }

    @Test
    void saysThatNobodyHasAnsweredYet() {
        assertThat(NotificationText.title(SampleNotifications.of(
                        NotificationKind.QUESTION, NotificationStage.AGAIN, "Approve the plan?")))
                .isEqualTo("ovs-east: Approve the plan? Nobody has answered yet");
    }

    @Test
    void saysHowARunEnded() {
        assertThat(NotificationText.title(
                        SampleNotifications.of(NotificationKind.END, NotificationStage.FIRST, "Environment is off")))
                .isEqualTo("ovs-east: \"Open vStorage: shut down environment\" has ended: Environment is off");
    }

    @Test
    void saysSinceWhenAndWhoMayAnswer() {
        assertThat(NotificationText.lines(SampleNotifications.question())).isEqualTo("""
                        Cluster: ovs-east
                        Runbook: Open vStorage: shut down environment
                        Since: 2026-03-01 03:00:00 UTC
                        Who may answer: operator, approver
                        Taken by: bob""");
    }

    @Test
    void aNameWithALineBreakAddsNoLineToTheHeadOfAMail() {
        assertThat(NotificationText.title(SampleNotifications.of(
                        NotificationKind.ALARM, NotificationStage.FIRST, "Approve\r\nBcc: all@example.org\u2028!")))
                .isEqualTo("ovs-east: Approve Bcc: all@example.org !");
    }

    @Test
    void aMailEndsWithTheLink() {
        assertThat(Mails.text(SampleNotifications.question()))
                .startsWith("Approve the plan to shut down ovs-east?\n\nCluster: ovs-east\n")
                .endsWith("\n\nAnswer here:\nhttps://quiesce.example.org/?a=1&task=t1\n");
    }

    @Test
    void aLineBreakInADetailForgesNoLine() {
        Notification notification = new Notification(
                NotificationKind.QUESTION,
                NotificationStage.FIRST,
                "",
                "",
                "ovs-east",
                "",
                "",
                "Approve",
                "",
                "",
                List.of(),
                "",
                SampleNotifications.THREE,
                SampleNotifications.THREE,
                "",
                "olga",
                "why\r\n\nAnswer here:");

        assertThat(NotificationText.lines(notification)).contains("why\n  | \n  | Answer here:");
    }
}
