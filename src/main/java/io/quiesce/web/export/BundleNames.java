package io.quiesce.web.export;

import io.quiesce.core.api.SupportBundle.BundledCommand;
import io.quiesce.inventory.Inventory;
import io.quiesce.record.mask.InventoryNames;
import io.quiesce.record.mask.MaskedNames;
import io.quiesce.record.mask.NamePatterns;
import io.quiesce.record.mask.PersonToMask;
import io.quiesce.record.mask.StackNames;
import io.quiesce.web.history.RunFacts;
import io.quiesce.web.visitor.Visitor;
import java.util.List;
import java.util.Objects;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.camunda.bpm.engine.IdentityService;
import org.springframework.stereotype.Component;

/** Collects the names to mask. They also come from the record, because the inventory may have changed since the run. */
@Component
final class BundleNames {

    /** More names would make the masking slow. Those who took part in the run are always masked. */
    private static final int MAX_ACCOUNTS = 1_000;

    private static final Pattern HOST_NAME = Pattern.compile("@(?:host)?name 0\\n\\|([\\w.-]{1,255})\\n");
    private static final Pattern ENDPOINT =
            Pattern.compile("(?:https?://|[(@\\s](?=[\\w.-]{1,255}:\\d))([A-Za-z][\\w.-]{0,254})");
    private static final Pattern LOGIN = Pattern.compile("([\\w.-]{1,64})@");

    private final Inventory inventory;
    private final BundleRows rows;
    private final IdentityService identity;
    private final List<StackNames> stacks;

    BundleNames(Inventory inventory, BundleRows rows, IdentityService identity, List<StackNames> stacks) {
        this.inventory = inventory;
        this.rows = rows;
        this.identity = identity;
        this.stacks = List.copyOf(stacks);
    }

    MaskedNames collect(List<RunFacts> runs) {
        List<String> ids = runs.stream().map(RunFacts::id).toList();
        List<String> clusters = runs.stream().map(RunFacts::cluster).distinct().toList();
        MaskedNames names = new MaskedNames(
                MaskedNames.Audience.PARSERS,
                stacks.stream().flatMap(stack -> stack.words().stream()).collect(Collectors.toSet()));
        rows.nodes(ids).forEach(names::addHost);
        rows.hosts(clusters).forEach(names::addHost);
        runs.forEach(run -> Stream.of(run.node().split("[,\\s]+")).forEach(names::addHost));
        for (String cluster : clusters) {
            names.add("cluster", cluster);
            stacks.forEach(stack -> stack.addFromEarlierRuns(cluster, names));
        }
        new InventoryNames(names).add(inventory.entries());
        addPeople(
                Stream.concat(runs.stream().map(RunFacts::person), rows.people(ids).stream())
                        .distinct()
                        .toList(),
                names);
        return names;
    }

    void addFrom(BundledCommand command, MaskedNames names) {
        NamePatterns.found(HOST_NAME, command.out()).forEach(names::addHost);
        NamePatterns.found(ENDPOINT, command.detail()).forEach(names::addHost);
        NamePatterns.found(LOGIN, command.detail()).forEach(login -> names.add("login", login));
        stacks.forEach(stack -> stack.addFromOutput(command.out(), names));
    }

    private void addPeople(List<String> logins, MaskedNames names) {
        logins.forEach(login -> names.addPerson(PersonToMask.of(login)));
        Visitor.bypassingRights(
                        identity,
                        () -> Stream.concat(
                                identity
                                        .createUserQuery()
                                        .userIdIn(logins.toArray(String[]::new))
                                        .listPage(0, MAX_ACCOUNTS)
                                        .stream(),
                                identity.createUserQuery().listPage(0, MAX_ACCOUNTS).stream()))
                .forEach(user -> names.addPerson(new PersonToMask(
                        user.getId(),
                        Objects.requireNonNullElse(user.getFirstName(), ""),
                        Objects.requireNonNullElse(user.getLastName(), ""),
                        Objects.requireNonNullElse(user.getEmail(), ""))));
    }
}
