package io.quiesce.steps.disruption;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import io.quiesce.core.facts.CheckResult;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

class RemainingHostsTest {

    private static final Map<String, Set<String>> SHOP_ON_BOTH = Map.of("shop", Set.of("web-1", "web-2"));
    private static final List<String> GOING = List.of("web-1");

    private static RemainingHosts remaining(Map<String, Set<String>> planned, String... running) {
        HostState other = new HostState("web-2", Optional.empty(), Set.of(running), Optional.empty());
        return new RemainingHosts("web", List.of(other), planned);
    }

    @Test
    void nothingSpeaksAgainstAHostWhosePartnerIsAsPlanned() {
        RemainingHosts hosts = remaining(SHOP_ON_BOTH, "shop");

        assertThat(hosts.problems()).isEmpty();
        assertThat(hosts.onlyCopies(GOING)).isEmpty();
    }

    @Test
    void anApplicationThatHasStoppedOnThePartnerMakesTheOtherCopyTheLast() {
        RemainingHosts hosts = remaining(SHOP_ON_BOTH);

        assertThat(hosts.problems())
                .extracting(CheckResult::subject, CheckResult::objectNames)
                .containsExactly(tuple("web-2", List.of("shop")));
        assertThat(hosts.onlyCopies(GOING)).flatMap(CheckResult::objectNames).containsExactly("shop");
    }

    @Test
    void anApplicationThatNeverRanOnAHostIsNotMissedThere() {
        RemainingHosts hosts = remaining(Map.of("shop", Set.of("web-1"), "mail", Set.of("web-9")));

        assertThat(hosts.problems()).isEmpty();
        assertThat(hosts.onlyCopies(GOING)).flatMap(CheckResult::objectNames).containsExactly("shop");
    }

    @Test
    void consentToAStoppedApplicationDoesNotCoverTheSilenceOfItsHost() {
        HostState silent = new HostState("web-2", Optional.of("no route to host"), Set.of(), Optional.empty());
        CheckResult accepted = remaining(SHOP_ON_BOTH).problems().get(0);

        assertThat(new RemainingHosts("web", List.of(silent), SHOP_ON_BOTH).problems())
                .singleElement()
                .matches(now -> !accepted.covers(now));
    }
}
