package io.quiesce.architecture;

import static org.assertj.core.api.Assertions.assertThat;

import io.quiesce.support.ProductClasses;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Steps ask {@link Participants} who takes part, and do not combine its stores in ways of their own. */
class ParticipantsRulesTest {

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
    # these ask about service groups, and about accepted findings after a patch or a boot
    RunDecisions.skipped   | NodeRounds UnexpectedChanges NodeReturn
    NodeMemos.LOST         | StoredAbsences LeftOutHosts
    BatteryCode.STAYS_ON   | StoredAbsences BatteryPlans
    LeftOutRows.findByRun  | LeftOutHosts
    # RunScope resolves selectors. The others check a start form, or read the clusters that a site leaves out
    LeaveOut.of            | StoredAbsences RunScope StartCheck SiteStart SiteClusters SiteTurns ShutdownRuns ApprovalInAdvance
    ShutdownRecord.leftOut | PowerOffPreconditions
    """)
    void onlyTheseClassesReadAStore(String store, String readers) {
        assertThat(ProductClasses.ALL.stream()
                        .flatMap(type -> type.getAccessesFromSelf().stream())
                        .filter(access ->
                                store.equals(access.getTargetOwner().getSimpleName() + "." + access.getName()))
                        .filter(access -> !access.getOriginOwner().equals(access.getTargetOwner()))
                        .map(access -> access.getOriginOwner().getSimpleName()))
                .containsOnly(readers.split(" "));
    }
}
