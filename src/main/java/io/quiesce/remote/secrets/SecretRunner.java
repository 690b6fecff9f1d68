package io.quiesce.remote.secrets;

import io.quiesce.core.basics.DaemonThreads;
import io.quiesce.core.command.Command;
import io.quiesce.core.command.CommandResult;
import io.quiesce.core.command.CommandResult.NotStarted;
import io.quiesce.core.command.CommandResult.Reason;
import io.quiesce.core.command.CommandRunner;
import io.quiesce.core.command.CommandSecrets;
import io.quiesce.core.command.Target;
import io.quiesce.inventory.Cluster;
import io.quiesce.inventory.Inventory;
import io.quiesce.inventory.SecretSource;
import io.quiesce.remote.secrets.SecretUnavailableException.Fault;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Collection;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import org.apache.commons.codec.digest.DigestUtils;

/**
 * Gives a user's command the secrets that it names, and masks what comes back. Thread-safe.
 *
 * <p>The standard output of Quiesce's own commands stays as it is, because a volume or a service may have the same name
 * as a password. The transcript masks its copy.
 */
public final class SecretRunner implements CommandRunner {

    /** How long a run's first command waits for secrets that it does not need. */
    private static final Duration FIRST_WAIT = Duration.ofSeconds(2);

    /**
     * A tag is the start of a secret's hash, and is stored with the job that got the secret. Four hex digits reveal
     * that the value has changed, but are too few to confirm a guess.
     */
    private static final int TAG_DIGITS = 4;

    private static final int MAX_RUNS = 1000;

    private static final ThreadFactory LEARNERS = DaemonThreads.named("quiesce-secret");

    private final CommandRunner shells;
    private final Inventory inventory;
    private final SecretFetcher fetcher;
    private final Map<SecretSource, Learner> learners = new ConcurrentHashMap<>();
    private final Map<SecretSource, Set<String>> seen = new ConcurrentHashMap<>();

    public SecretRunner(CommandRunner shells, Inventory inventory, SecretFetcher fetcher) {
        this.shells = shells;
        this.inventory = inventory;
        this.fetcher = fetcher;
    }

    @Override
    public CommandResult run(Target target, Command command) {
        Map<String, SecretSource> sources =
                inventory.cluster(target.cluster()).map(Cluster::secrets).orElse(Map.of());
        fetchForMasking(sources.values(), command);
        Map<String, String> values = new HashMap<>();
        Optional<String> missing = Optional.empty();
        for (String name : command.secretNames()) {
            try {
                values.put(name, fetch(SecretFetcher.source(sources, name)));
            } catch (SecretUnavailableException e) {
                String why = "the secret %s is unavailable: %s".formatted(name, e.why());
                if (e.fault() == Fault.INTERRUPTED) {
                    return new NotStarted(Reason.CANCELLED, why);
                }
                if (!command.kind().isChange()) {
                    return new NotStarted(Reason.NO_SECRET, why);
                }
                missing = Optional.of(why);
                values.clear();
                break;
            }
        }
        List<String> maskable = sources.values().stream()
                .filter(any -> command.kind().isChange())
                .flatMap(source -> seen.getOrDefault(source, Set.of()).stream())
                .toList();
        // a poll starts nothing, so its values were fetched only to be masked
        CommandSecrets secrets = new CommandSecrets(
                command.job().isLaunched() ? Map.of() : values,
                tags(command, values.values()),
                tags(command, maskable),
                missing);
        CommandResult result = shells.run(target, command.withSecrets(secrets));
        return command.byUser() ? MaskedResults.maskAll(result) : MaskedResults.maskExceptStdout(result);
    }

    private String fetch(SecretSource source) throws SecretUnavailableException {
        String value = fetcher.fetchWhole(source);
        seen.computeIfAbsent(source, any -> ConcurrentHashMap.newKeySet()).add(value);
        return value;
    }

    /** Fetches each secret so that it can be masked. A host may print one that no command has given it. */
    private void fetchForMasking(Collection<SecretSource> sources, Command command) {
        // the ids of a run's commands share their first part
        String run = command.id().split("\\.", 2)[0];
        sources.stream()
                .map(source -> learners.computeIfAbsent(source, Learner::new).fetchIfDue(run))
                .toList()
                .forEach(CompletableFuture::join);
    }

    /** Fetches one secret in the background: once for each run, since it may have been rotated, and after a failure. */
    private final class Learner {

        private final SecretSource source;
        private final Deque<String> runs = new ArrayDeque<>();
        private CompletableFuture<Boolean> fetched = CompletableFuture.completedFuture(false);
        private CompletableFuture<Boolean> awaited = fetched;

        Learner(SecretSource source) {
            this.source = source;
        }

        /** Returns what the command waits for. */
        synchronized CompletableFuture<Boolean> fetchIfDue(String run) {
            if (fetched.isDone() && (!runs.contains(run) || !fetched.join())) {
                if (!runs.contains(run)) {
                    remember(run);
                    fetcher.outdate(source);
                }
                fetched = CompletableFuture.supplyAsync(
                                this::tryFetch, task -> LEARNERS.newThread(task).start())
                        .exceptionally(broken -> false);
                awaited = fetched.copy().completeOnTimeout(false, FIRST_WAIT.toMillis(), TimeUnit.MILLISECONDS);
            }
            return awaited;
        }

        private void remember(String run) {
            runs.addFirst(run);
            if (runs.size() > MAX_RUNS) {
                runs.removeLast();
            }
        }

        private boolean tryFetch() {
            try {
                fetch(source);
                return fetcher.outage(source).isEmpty();
            } catch (SecretUnavailableException e) {
                return false; // reported when a command needs it
            }
        }
    }

    private static Set<String> tags(Command command, Collection<String> values) {
        return values.stream()
                .map(value -> DigestUtils.sha256Hex(command.id() + "\n" + value).substring(0, TAG_DIGITS))
                .collect(Collectors.toSet());
    }

    @Override
    public void forget(Target target, String id) {
        shells.forget(target, id);
    }

    @Override
    public CommandResult stop(Target target, String idPrefix) {
        return shells.stop(target, idPrefix);
    }
}
