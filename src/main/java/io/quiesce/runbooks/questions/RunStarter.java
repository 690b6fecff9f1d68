package io.quiesce.runbooks.questions;

import io.quiesce.core.basics.SamePerson;
import io.quiesce.core.basics.ServiceAccounts;
import io.quiesce.core.basics.Starter;
import java.util.Optional;

/**
 * The user who started a run on a cluster that needs a second person, and so cannot approve its plan. Pure.
 *
 * <p>If a timer started the run, any person may approve, because two people have released the runbook with that timer.
 * The same holds if a power supply's report started it, because the battery leaves no time to find two people.
 *
 * @param login with an empty name if nobody was logged in, as in a batch of the engine
 * @param isOfWindow whether the schedule has started the run. The first person to approve it then counts as its starter
 */
public record RunStarter(Respondent login, boolean isOfWindow) {

    private static final String POWER_SUPPLY = "powersupply";
    private static final String RULE = "This cluster needs a second person. ";

    public RunStarter(Respondent login) {
        this(login, false);
    }

    /** Returns why nobody could approve a plan of this starter; empty if somebody can. */
    public Optional<String> whyNobody() {
        if (login.name().isEmpty()) {
            return Optional.of(RULE + "A person must start the run, and nobody was logged in at its start.");
        }
        return ServiceAccounts.isServiceAccount(login.groups())
                ? Optional.of(
                        RULE + "A person must start the run, and %s is a service account.".formatted(login.name()))
                : Optional.empty();
    }

    /** Returns why this person may not approve; empty if the person may. */
    Optional<String> refusal(Respondent person, SamePerson same) {
        if (person.name().isEmpty()) {
            return Optional.of(RULE + "Nobody is logged in.");
        }
        if (ServiceAccounts.isServiceAccount(person.groups())) {
            return Optional.of(ServiceAccounts.NO_PERSON);
        }
        if (same.isSame(login.name(), person.name())) {
            return Optional.of(RULE + "%s, so another person must approve.".formatted(deed()));
        }
        return isPowerSupply() ? Optional.empty() : whyNobody();
    }

    /** Tells every reader of the question who cannot approve; empty if no person is ruled out. */
    String sentence() {
        if (Starter.isAutomatic(login.name()) || isPowerSupply()) {
            return isOfWindow ? "Two people must approve, one after the other." : "";
        }
        return whyNobody().orElse(deed() + (isOfWindow ? ", and cannot give the second." : ", and cannot approve it."));
    }

    private String deed() {
        return login.name() + (isOfWindow ? " gave the first approval" : " started the run");
    }

    private boolean isPowerSupply() {
        return login.groups().contains(POWER_SUPPLY);
    }
}
