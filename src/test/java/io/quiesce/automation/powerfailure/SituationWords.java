package io.quiesce.automation.powerfailure;

import io.quiesce.automation.powerfailure.PowerFailureRuns.Link;
import io.quiesce.automation.powerfailure.PowerFailureRuns.OpenTask;
import io.quiesce.automation.powerfailure.Situation.Holder;
import io.quiesce.automation.powerfailure.Situation.Host;
import io.quiesce.automation.powerfailure.Situation.Question;
import io.quiesce.automation.powerfailure.Situation.Shutdown;
import io.quiesce.automation.powerfailure.Situation.Stage;
import io.quiesce.automation.powerfailure.Situation.Topic;
import io.quiesce.automation.powerfailure.Situation.WaitingPlan;
import io.quiesce.core.command.CommandResult;
import io.quiesce.core.command.CommandResult.Exited;
import io.quiesce.core.command.CommandResult.NotStarted;
import io.quiesce.core.command.CommandResult.Reason;
import io.quiesce.core.command.Output;
import io.quiesce.core.command.Target;
import io.quiesce.remote.power.PowerState;
import io.quiesce.runbooks.files.RunbookPurpose;
import io.quiesce.steps.machines.HostPart;
import io.quiesce.steps.machines.WatchedHost;
import io.quiesce.steps.support.Sighting;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Builds a {@link Situation} from the words of a table. A time such as {@code run=90} is in seconds before now. Unless
 * a word says otherwise, the power failed and was last reported 100 seconds ago, and Quiesce has been up for a day.
 */
final class SituationWords {

    private static final Instant NOW = Instant.parse("2026-03-14T03:00:00Z");
    private static final long DAY = 86_400;
    private static final Map<String, PowerState> POWER = Map.of(
            "off",
            new PowerState.Off(),
            "powered",
            new PowerState.On(),
            "unknown",
            new PowerState.PowerUnknown("no answer"));

    private final Map<String, String> values = new HashMap<>();
    private final Set<String> unused;

    private SituationWords(String words, String separator) {
        Stream.of(words.split(separator))
                .map(word -> word.split("="))
                .forEach(pair -> values.put(pair[0], pair[pair.length - 1]));
        unused = new HashSet<>(values.keySet());
    }

    /** @param hosts one group of words for each host, such as {@code up silent=30+left_out} */
    static Situation of(String words, String hosts) {
        List<Host> all = new ArrayList<>();
        for (String host : hosts.split(" +")) {
            SituationWords its = new SituationWords(host, "\\+");
            all.add(its.complete(its.host("n" + all.size())));
        }
        SituationWords own = new SituationWords(words, " +");
        return own.complete(own.situation(all));
    }

    private <T> T complete(T built) {
        if (!unused.isEmpty()) {
            throw new IllegalArgumentException("these words have no effect: " + unused);
        }
        return built;
    }

    private boolean has(String word) {
        unused.remove(word);
        return values.containsKey(word);
    }

    private long number(String word, long usual) {
        return has(word) ? Long.parseLong(values.get(word)) : usual;
    }

    private Instant ago(String word, long usual) {
        return NOW.minusSeconds(number(word, usual));
    }

    private <E extends Enum<E>> Optional<E> oneOf(List<E> choices) {
        return choices.stream()
                .filter(choice -> has(choice.name().toLowerCase(Locale.ROOT)))
                .findFirst();
    }

    private Situation situation(List<Host> hosts) {
        long failed = number("failed", 100);
        long reported = number("reported", failed);
        PowerFailure failure = new PowerFailure(
                "lab",
                "ups",
                ago("failed", failed),
                ago("reported", reported),
                has("back") ? NOW : null,
                false,
                has("doubted"),
                false,
                1);
        Optional<Link> link = Optional.of(
                        new Link("run", "lab", !has("foreign"), ago("joined", reported), (int) number("replaced", 0)))
                .filter(any -> !has("unjoined"));
        return new Situation(
                NOW,
                ago("engine", DAY),
                failure,
                has("nobody") ? Optional.empty() : oneOf(List.of(IfNotReady.values())),
                oneOf(List.of(Stage.UNAPPROVED, Stage.APPROVED))
                        .map(stage -> new Shutdown("run", stage, has("site"), has("held"), ago("run", 90), link)),
                oneOf(List.of(Stage.FINISHED, Stage.STOPPED))
                        .map(stage -> new Shutdown("last", stage, false, false, NOW.minusSeconds(50), link)),
                has("locked") ? List.of(new Holder("other", has("yields"), !has("part"))) : List.of(),
                has("since") ? List.of(RunbookPurpose.valueOf(values.get("since"))) : List.of(),
                questions(),
                hosts);
    }

    private List<Question> questions() {
        if (!has("plan") && !has("failure")) {
            return List.of();
        }
        OpenTask task = new OpenTask(
                "task",
                has("plan") ? "Task_ApprovePlan" : "Task_ResolveFailure",
                "",
                has("child") ? "child" : "run",
                has("claimed"),
                has("told"));
        Optional<WaitingPlan> plan = Optional.of(task)
                .filter(OpenTask::isPlan)
                .map(any -> new WaitingPlan(
                        ago("plan", 0),
                        has("covered"),
                        has("blocked"),
                        has("changed"),
                        has("bmc") ? List.of(new Target("lab", "n0")) : List.of()));
        Topic topic = has("explained") ? Topic.LEFT_OUT : has("mains") ? Topic.POWER_IS_BACK : Topic.OTHER;
        return List.of(new Question(task, has("neighbour") ? "other" : "lab", "Why.", plan, topic));
    }

    private Host host(String name) {
        boolean isUp = has("up") || has("booted");
        CommandResult probe = isUp || has("unreadable")
                ? new Exited(0, Output.EMPTY, Output.EMPTY)
                : new NotStarted(has("throttled") ? Reason.THROTTLED : Reason.REFUSED, "refused");
        Optional<PowerState> power =
                POWER.keySet().stream().filter(this::has).findFirst().map(POWER::get);
        WatchedHost seen = new WatchedHost(
                new Target(has("elsewhere") ? "other" : "lab", name),
                !has("client"),
                new Sighting(probe, power),
                Optional.of(ago("booted", DAY)).filter(any -> isUp),
                has("requested"),
                has("patching"),
                Duration.ofSeconds(number("silent", 0)));
        return new Host(seen, oneOf(List.of(HostPart.values())).orElse(HostPart.NONE));
    }
}
