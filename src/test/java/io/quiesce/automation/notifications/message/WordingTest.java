package io.quiesce.automation.notifications.message;

import static org.assertj.core.api.Assertions.assertThat;

import io.quiesce.automation.notifications.channels.Mails;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Tests the wording of notifications, which people may read on a phone at three in the morning. */
class WordingTest {

    @Test
    void saysWhatIsAskedOfWhichCluster() {
        assertThat(Wording.title(Notices.question())).isEqualTo("ovs-east: Approve the plan to shut down ovs-east?");
    }

    @Test
    void saysThatNobodyHasAnsweredYet() {
        assertThat(Wording.title(Notices.of(NoticeKind.QUESTION, NoticeStage.AGAIN, "Approve the plan?")))
                .isEqualTo("ovs-east: Approve the plan? Nobody has answered yet");
    }

    @Test
    void saysHowARunEnded() {
        assertThat(Wording.title(Notices.of(NoticeKind.END, NoticeStage.FIRST, "Environment is off")))
                .isEqualTo("ovs-east: \"Open vStorage: shut down environment\" has ended: Environment is off");
    }

    @Test
    void saysSinceWhenAndWhoMayAnswer() {
        assertThat(Wording.lines(Notices.question()))
                .isEqualTo(
                        """
                        Cluster: ovs-east
                        Runbook: Open vStorage: shut down environment
                        Since: 2026-03-01 03:00:00 UTC
                        Who may answer: operator, approver
                        Taken by: bob""");
    }

    @Test
    void aNameWithALineBreakAddsNoLineToTheHeadOfAMail() {
        assertThat(Wording.title(
                        Notices.of(NoticeKind.ALARM, NoticeStage.FIRST, "Approve\r\nBcc: all@example.org\u2028!")))
                .isEqualTo("ovs-east: Approve Bcc: all@example.org !");
    }

    @Test
    void aMailEndsWithTheLink() {
        assertThat(Mails.text(Notices.question()))
                .startsWith("Approve the plan to shut down ovs-east?\n\nCluster: ovs-east\n")
                .endsWith("\n\nAnswer here:\nhttps://quiesce.example.org/?a=1&task=t1\n");
    }

    @Test
    void aLineBreakInADetailForgesNoLine() {
        Notice notice = new Notice(
                NoticeKind.QUESTION,
                NoticeStage.FIRST,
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
                Notices.THREE,
                Notices.THREE,
                "",
                "olga",
                "why\r\n\nAnswer here:");

        assertThat(Wording.lines(notice)).contains("why\n  | \n  | Answer here:");
    }
}
