package io.quiesce.web.export;

import static org.assertj.core.api.Assertions.assertThat;

import io.quiesce.core.api.SupportBundle.BundledFinding;
import io.quiesce.core.api.SupportBundle.BundledStep;
import io.quiesce.core.facts.FindingCode;
import io.quiesce.core.facts.FindingCodes;
import io.quiesce.runbooks.files.ScriptFiles;
import io.quiesce.runbooks.folder.RunbookFiles;
import java.util.Collections;
import java.util.Set;
import org.junit.jupiter.api.Test;

class UserCommandFilterTest {

    private static final String SCRIPT = "scripts/patroni/status.py";
    private static final ScriptFiles SHIPPED = ScriptFiles.of(RunbookFiles.scriptsInJar());
    private static final String UNCHANGED = SHIPPED.require(SCRIPT).sha256();

    /** The names under which findings carry free text. */
    private static final Set<String> FREE_TEXT =
            Set.of("command", "errors", "failure", "output", "reason", "sentence", "warning", "why");

    /** Their free text comes from Quiesce, from SSH or from a shipped command. */
    private static final String NOT_QUOTING = """
            bmc.silent-before-restart bmc.silent-before-shutdown diagram.hook-not-drawn
            host.no-answer host.no-login host.no-sudo host.not-trusted host.secret-from-memory host.secret-unavailable
            host.state-not-writable host.throttled
            openvstorage.server.other-node-unread openvstorage.server.quorum-at-risk
            openvstorage.shutdown.arakoon-unread openvstorage.shutdown.node-unread openvstorage.shutdown.probe-unreadable
            openvstorage.shutdown.rabbitmq-down openvstorage.shutdown.rabbitmq-not-allowed
            openvstorage.shutdown.rabbitmq-stopped openvstorage.shutdown.rabbitmq-unread openvstorage.shutdown.vms-unread
            openvstorage.vpool.clients-unread openvstorage.vpool.nfs-unread openvstorage.vpool.node-unlisted
            openvstorage.vpool.pool-fault
            patch.auto-command patch.not-tried patch.packages-unknown series.invalid-nodes site.layout-stays-on
            vxvm.cvm.member-is-silent vxvm.cvm.node-is-silent vxvm.cvm.outsider-is-silent
            vxvm.cvm.possible-member-is-silent vxvm.cvm.probe-unread vxvm.join.last-reason
            vxvm.leave.second-probe-failed vxvm.shutdown.start-unread vxvm.vcs.target-refused vxvm.volume.unreadable""";

    private final UserCommandFilter own = new UserCommandFilter(false);

    private static CommandSource check(String sha256, String line) {
        return new CommandSource(1, "work", "check", true, sha256, line);
    }

    private String textOf(String code) {
        return own.finding(new BundledFinding("run", "BLOCKS", code, "db-1", "sesame"))
                .text();
    }

    @Test
    void aScriptIsShippedOnlyIfItIsUnchangedAndRunsAlone() {
        assertThat(check(UNCHANGED, SCRIPT + " db-1").isUserDefined(SHIPPED)).isFalse();
        assertThat(check("edited", SCRIPT).isUserDefined(SHIPPED)).isTrue();
        assertThat(check(UNCHANGED, SCRIPT + " && env").isUserDefined(SHIPPED)).isTrue();
        assertThat(check("other", "scripts/mine.sh").isUserDefined(SHIPPED)).isTrue();
    }

    @Test
    void theFindingsOfChecksStayUntilOneCheckIsTheUsers() {
        own.add(check(UNCHANGED, SCRIPT));
        assertThat(textOf("check.critical")).isEqualTo("sesame");

        own.add(check(null, ""));

        assertThat(textOf("check.critical")).isEmpty();
        assertThat(textOf("host.no-login")).isEqualTo("sesame");
        assertThat(own.withheld()).containsEntry("findings", 1L);
    }

    /** A new code with free text fails here until it is listed, above or in {@link UserCommandFilter}. */
    @Test
    void eachFindingWithFreeTextIsEmptiedUnlessItCannotQuoteAUser() {
        own.add(check(null, ""));

        assertThat(FindingCodes.ALL)
                .filteredOn(code -> !Collections.disjoint(code.template().names(), FREE_TEXT))
                .map(FindingCode::id)
                .filteredOn(id -> !textOf(id).isEmpty())
                .containsExactlyInAnyOrder(NOT_QUOTING.split("\\s+"));
    }

    @Test
    void aFindingThatQuotesAnEarlierRunIsEmptied() {
        assertThat(textOf("open-change.patch-failed")).isEmpty();
    }

    @Test
    void aSeriesDoesNotRepeatTheOutputOfAHook() {
        own.add(new CommandSource(1, "hook", "run-command", true, null, ""));
        own.add(new CommandSource(2, "probe", "which-boot", false, null, ""));
        BundledStep failed = new BundledStep("run", "Task", "done", "sesame");

        assertThat(own.step("series", failed).problem()).isEmpty();
        assertThat(own.step("probe", failed)).isEqualTo(failed);
    }
}
