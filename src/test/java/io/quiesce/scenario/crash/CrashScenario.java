package io.quiesce.scenario.crash;

import com.fasterxml.jackson.databind.JsonNode;
import io.quiesce.core.database.DurablePath;
import io.quiesce.scenario.Desk;
import io.quiesce.scenario.LabHosts;
import io.quiesce.scenario.Run;
import io.quiesce.scenario.crash.Journey.Answer;
import io.quiesce.scenario.crash.Journey.Route;
import io.quiesce.scenario.engines.Forked;
import io.quiesce.support.Postgres;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Supplier;
import java.util.stream.Stream;
import javax.sql.DataSource;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.jdbc.datasource.DriverManagerDataSource;
import org.springframework.util.FileSystemUtils;

/**
 * Runs {@link Route}s on several clusters in parallel while engines are killed. Each dead engine is replaced on the
 * same database. The lab runs in its own process and reports the effects afterwards.
 */
public final class CrashScenario implements AutoCloseable {

    private static final Duration STUCK_AFTER = Duration.ofMinutes(6);
    private static final Duration TAKEN_OVER_WITHIN = Duration.ofSeconds(15);
    private static final Duration LOOK_EVERY = Duration.ofMillis(400);
    private static final int PERMIT_WITHIN_MILLIS = 8_000;
    private static final int RANDOM_KILL_WITHIN_MILLIS = 15_000;
    private static final double PACE = 0.05;

    private final Path directory;
    private final List<Traveller> travellers = new ArrayList<>();
    private final Plan plan;
    private final Forked lab;
    private final Path hook;
    private final Path events;
    private final Path permit;
    private final Random random;
    private final Optional<Postgres> postgres;
    private final String database;
    private final Map<String, Forked> engines = new TreeMap<>();
    private final List<String> faults = new ArrayList<>();
    private long permitNanos;

    /**
     * How often engines are killed, each at a random time.
     *
     * @param deaths the maximum number of kills
     * @param steps if there are any, an engine is killed only when each of them has sent its first change
     */
    public record Plan(int deaths, Store store, long seed, List<String> steps) {
        public static Plan unharmed(Store store) {
            return new Plan(0, store, 0, List.of());
        }
    }

    /** The database, and the number of engines that share it. */
    public enum Store {
        H2(1),
        POSTGRESQL(1),
        TWO_ENGINES(2);

        private final int engines;

        Store(int engines) {
            this.engines = engines;
        }
    }

    /**
     * The result of a voyage.
     *
     * @param killed the steps at which an engine died, in order
     * @param effects how often each effect occurred on the hosts
     * @param faults a description of each failed check; empty if all is well
     */
    public record Result(List<String> killed, Map<String, Long> effects, List<String> faults) {}

    public CrashScenario(Path directory, List<Route> routes, Plan plan) {
        this.directory = directory;
        this.plan = plan;
        this.hook = HookJar.writtenTo(directory);
        this.events = directory.resolve("events");
        this.permit = directory.resolve("permit");
        this.random = new Random(plan.seed());
        this.postgres = plan.store() == Store.H2 ? Optional.empty() : Optional.of(Postgres.empty());
        this.database = postgres.map(Postgres::url).orElse(Forked.database(directory));
        this.lab = Forked.lab(directory, PACE);
        int port = lab.awaitPort();
        routes.forEach(route -> travellers.add(new Traveller(route, new LabHosts(port, route.cluster()))));
    }

    /** Runs the voyage once. */
    public Result go() {
        for (int lives = 1; !arrived() && faults.isEmpty(); lives++) {
            startMissingEngines();
            operate();
            if (!arrived() && faults.isEmpty() && deaths() < lives) {
                engines.values().forEach(engine -> faults.add("an engine has ended by itself: " + engine.output()));
            }
        }
        engines.values().forEach(Forked::close);
        Map<String, Long> effects = new TreeMap<>();
        for (Traveller traveller : travellers) {
            faults.addAll(traveller.leftOnHosts());
            traveller.count(effects);
        }
        faults.addAll(leftInDatabase());
        return result(effects);
    }

    private boolean arrived() {
        return travellers.stream().allMatch(Traveller::arrived);
    }

    /** Starts each engine that is not running. */
    private void startMissingEngines() {
        for (String name : plan.store().engines == 1 ? List.of("only") : List.of("east", "west")) {
            if (!engines.containsKey(name) || !engines.get(name).isAlive()) {
                engines.put(
                        name,
                        Forked.engineOn(directory, database, crashProperties(deaths()), List.of(hook), settings(name)));
            }
        }
        if (plan.store().engines > 1) {
            engines.values().forEach(engine -> {
                if (engine.isAlive()) {
                    engine.awaitPort();
                }
            });
            int delayMillis = random.nextInt(PERMIT_WITHIN_MILLIS);
            permitNanos = System.nanoTime() + delayMillis * 1_000_000L;
        }
    }

    /** Creates the permit file when the next kill among several engines is due. */
    private void permit() {
        if (plan.store().engines > 1 && System.nanoTime() > permitNanos && !Files.exists(permit)) {
            permitNanos = Long.MAX_VALUE;
            try {
                Files.createFile(permit);
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
    }

    /** Acts as the operators until all routes are finished, a check fails, or an engine dies. */
    private void operate() {
        long since = System.nanoTime();
        String before = "";
        while (!arrived() && faults.isEmpty()) {
            for (Map.Entry<String, Forked> engine : engines.entrySet()) {
                if (!engine.getValue().isAlive()) {
                    awaitTakeOver(engine.getKey());
                    return;
                }
            }
            permit();
            LockSupport.parkNanos(LOOK_EVERY.toNanos());
            Forked any = engines.values().iterator().next();
            int port = any.portSoFar();
            try {
                if (port != 0) {
                    look(port);
                }
            } catch (UncheckedIOException dying) {
                // the engine is dead, or about to be
            }
            String now = travellers.toString();
            if (!now.equals(before)) {
                before = now;
                since = System.nanoTime();
            } else if (System.nanoTime() - since > STUCK_AFTER.toNanos()) {
                faults.add("stuck for " + STUCK_AFTER + ": " + now + "\n" + any.output());
            }
        }
    }

    private void look(int port) {
        Desk admin = new Desk(port, "admin");
        JsonNode runs = bodyOf(admin.get(
                "/engine-rest/history/process-instance?rootProcessInstances=true" + "&sortBy=startTime&sortOrder=asc"));
        for (JsonNode incident : bodyOf(admin.get("/engine-rest/incident"))) {
            faults.add("an incident at " + incident.path("activityId").asText() + ": "
                    + incident.path("incidentMessage").asText());
        }
        for (Traveller traveller : travellers) {
            traveller.goOn(port, admin, runs);
        }
    }

    /** Throws on an error response, which a starting or dying engine gives. The caller then retries. */
    private static JsonNode bodyOf(Desk.Answer answer) {
        if (!answer.ok()) {
            throw new UncheckedIOException(new IOException(answer.toString()));
        }
        return answer.body();
    }

    /** Waits until the surviving engines have taken over the work of the dead one. */
    private void awaitTakeOver(String dead) {
        if (plan.store().engines == 1) {
            return;
        }
        long from = System.nanoTime();
        JdbcClient client = client();
        while (client.sql("select count(*) from work where owner = ? and state = 'RUNNING'")
                        .param(dead)
                        .query(Long.class)
                        .single()
                > 0) {
            if (System.nanoTime() - from > 2 * TAKEN_OVER_WITHIN.toNanos()) {
                faults.add("what " + dead + " was at is taken over by nobody");
                return;
            }
            LockSupport.parkNanos(Duration.ofMillis(50).toNanos());
        }
        Duration took = Duration.ofNanos(System.nanoTime() - from);
        if (took.compareTo(TAKEN_OVER_WITHIN) > 0) {
            faults.add("what " + dead + " was at was taken over after " + took);
        }
    }

    /** Follows one route. It outlives the engines, so it is told which runs exist. */
    private final class Traveller {
        private final Route route;
        private final LabHosts hosts;
        private final Map<String, Integer> answered = new HashMap<>();
        private int at;
        private boolean prepared;

        Traveller(Route route, LabHosts hosts) {
            this.route = route;
            this.hosts = hosts;
        }

        boolean arrived() {
            return at == route.journeys().size();
        }

        void goOn(int port, Desk admin, JsonNode runs) {
            if (arrived()) {
                return;
            }
            Journey journey = route.journeys().get(at);
            if (!prepared) {
                journey.prepare().accept(hosts);
                prepared = true;
            }
            List<JsonNode> own = new ArrayList<>();
            for (JsonNode run : runs) {
                // a series starts runs of another runbook by itself
                String runbook = run.path("processDefinitionKey").asText();
                if ((run.path("businessKey").asText() + "/").startsWith(route.cluster() + "/")
                        && route.journeys().stream()
                                .anyMatch(each -> each.runbook().equals(runbook))) {
                    own.add(run);
                }
            }
            if (own.size() == at) {
                Desk.Answer answer = new Desk(port, "operator")
                        .post(
                                "/engine-rest/process-definition/key/" + journey.runbook() + "/start",
                                Desk.variables(journey.start()));
                if (!answer.ok() && answer.status() < 500) {
                    faults.add(journey.name() + " cannot be started: " + answer.message());
                }
                return;
            }
            if (own.size() > at + 1) {
                faults.add(journey.name() + " was started " + (own.size() - at) + " times");
            }
            JsonNode run = own.get(at);
            String id = run.path("id").asText();
            if (run.path("state").asText().equals("ACTIVE")) {
                journey.meanwhile().accept(hosts);
                decide(port, admin, journey, id);
                return;
            }
            String outcome = new Run(port, id, journey.businessKey()).outcome();
            if (!outcome.equals(journey.end())) {
                faults.add(journey.name() + " ended as " + outcome);
            }
            at++;
            prepared = false;
            answered.clear();
        }

        private void decide(int port, Desk admin, Journey journey, String run) {
            for (JsonNode task : bodyOf(
                    admin.get("/engine-rest/task?processInstanceBusinessKeyLike=" + journey.businessKey() + "/%25"))) {
                faults.add("%s: a child run asks %s %s"
                        .formatted(
                                journey.name(),
                                task.path("taskDefinitionKey").asText(),
                                failure(admin, task.path("id").asText())));
            }
            for (JsonNode task :
                    bodyOf(admin.get("/engine-rest/task?processInstanceBusinessKey=" + journey.businessKey()))) {
                String id = task.path("id").asText();
                String key = task.path("taskDefinitionKey").asText();
                Answer answer = journey.answer(key, answered.getOrDefault(key, 0));
                if (answer == null) {
                    faults.add(journey.name() + ": nobody answers " + key + " " + failure(admin, id));
                    return;
                }
                answer.before().accept(hosts);
                Desk person = new Desk(port, key.equals("Task_ConfirmForce") ? "approver" : "operator");
                Desk.Answer done = answer.decision().equals(Journey.ABORT)
                        ? person.post("/runs/" + run + "/abort", Map.of("reason", "because of the test"))
                        : person.post(
                                "/engine-rest/task/" + id + "/complete",
                                Desk.variables(
                                        Map.of("decision", answer.decision(), "comment", "because of the test")));
                if (done.ok()) {
                    answered.merge(key, 1, Integer::sum);
                }
            }
        }

        private static String failure(Desk admin, String task) {
            return admin.get("/engine-rest/task/" + task + "/variables/failure?deserializeValue=false")
                    .body()
                    .path("value")
                    .asText();
        }

        List<String> leftOnHosts() {
            List<String> left = new ArrayList<>();
            hosts.snapshotsLeft().forEach(snapshot -> left.add("a snapshot is left: " + snapshot));
            List<String> crashed = hosts.effects("left cluster uncleanly").stream()
                    .map(LabHosts.Effect::node)
                    .toList();
            for (String node : hosts.nodes()) {
                Path jobs = directory.resolve("lab/" + route.cluster() + "/" + node + "/home/.quiesce");
                // a crashed node that is off cannot be cleaned up, and the run has reported that
                if (Files.isDirectory(jobs) && !crashed.contains(node)) {
                    try (Stream<Path> each = Files.list(jobs)) {
                        each.forEach(job -> left.add("a job directory is left on " + node + ": " + job.getFileName()));
                    } catch (IOException e) {
                        throw new UncheckedIOException(e);
                    }
                }
            }
            return left;
        }

        /** Counts the effects. Ids that differ between runs, such as those in snapshot names, are masked. */
        void count(Map<String, Long> counts) {
            for (LabHosts.Effect effect : hosts.effects()) {
                counts.merge(
                        effect.node() + ": " + effect.effect() + " "
                                + effect.object().replaceAll("[0-9a-f]{8,}(-[0-9a-f]+)*|\\d{4,}", "…"),
                        1L,
                        Long::sum);
            }
        }

        @Override
        public String toString() {
            return route.cluster() + " "
                    + (arrived() ? "arrived" : route.journeys().get(at).name() + " " + answered);
        }
    }

    private List<String> crashProperties(int deaths) {
        if (!plan.steps().isEmpty()) {
            String steps = String.join(",", plan.steps());
            return List.of(
                    "-Dcrash.moment=SENT",
                    "-Dcrash.events=" + events,
                    "-Dcrash.only=" + steps,
                    "-Dcrash.acting=" + steps);
        }
        // one engine in four is killed during its start, whose duration depends on the machine's load
        boolean whileItStarts = random.nextInt(4) == 0;
        return List.of(
                "-Dcrash.moment=" + (deaths < plan.deaths() ? "RANDOM" : "NEVER"),
                "-Dcrash.events=" + events,
                "-Dcrash.pause=" + random.nextInt(RANDOM_KILL_WITHIN_MILLIS),
                "-Dcrash.from=" + (whileItStarts ? "start" : "work"),
                "-Dcrash.permit=" + (plan.store().engines > 1 ? permit : ""));
    }

    private static String[] settings(String engine) {
        return new String[] {
            "--quiesce.work.engine=" + engine,
            "--quiesce.drain.stuck-after=60s",
            "--quiesce.drain.down-within=60s",
            "--quiesce.start.answer-within=8s",
            "--quiesce.start.off-within=15s",
            "--quiesce.rabbit.boots-within=3s",
            "--quiesce.rabbit.waits-within=18s",
            "--quiesce.rabbit.settles-within=750ms",
            "--quiesce.vxvm.settle-for=500ms",
            "--quiesce.vxvm.done-within=60s",
            "--quiesce.reconcile-every=PT1S"
        };
    }

    private JdbcClient client() {
        return JdbcClient.create(dataSource());
    }

    /** Opens the database. Use it only while no engine runs. */
    public DataSource dataSource() {
        if (plan.store() != Store.H2) {
            return new DriverManagerDataSource(database);
        }
        // plain H2 may set a file back to an older state if a kill has interrupted a write
        DurablePath.install();
        return new DriverManagerDataSource(
                "jdbc:h2:durable:" + directory.resolve("db") + DurablePath.SETTINGS, "sa", "");
    }

    /** Starts an unharmed engine after the voyage. It lives long enough to profit from the optimising compiler. */
    public Forked oneMoreEngine() {
        return unharmedEngine(directory, database);
    }

    /** Copies the stored data while no engine runs. The result starts {@link #oneMoreEngine} on that copy. */
    public Supplier<Forked> snapshot() throws IOException {
        Path copy = Files.createTempDirectory(directory, "snapshot");
        Files.createSymbolicLink(copy.resolve("lab"), directory.resolve("lab"));
        FileSystemUtils.copyRecursively(directory.resolve("data"), copy.resolve("data"));
        if (postgres.isEmpty()) {
            Files.copy(directory.resolve("db.mv.db"), copy.resolve("db.mv.db"));
        }
        String url = postgres.map(original -> original.copy().url()).orElse(Forked.database(copy));
        return () -> unharmedEngine(copy, url);
    }

    private static Forked unharmedEngine(Path folder, String url) {
        return Forked.engineOn(folder, url, List.of("-XX:TieredStopAtLevel=4"), List.of());
    }

    private List<String> leftInDatabase() {
        JdbcClient client = client();
        List<String> left = new ArrayList<>();
        client.sql("select cluster from lease")
                .query(String.class)
                .list()
                .forEach(cluster -> left.add("the lease of " + cluster + " is held"));
        client.sql("select step from work where state not in ('CLOSED', 'CANCELLED')")
                .query(String.class)
                .list()
                .forEach(step -> left.add("work is left: " + step));
        Set<String> known =
                client.sql("select command_id from command").query(String.class).set();
        for (Traveller traveller : travellers) {
            for (String id : traveller.hosts.commandIds()) {
                if (!known.contains(id)) {
                    left.add("sent without a line of the transcript: " + id);
                }
            }
        }
        return left;
    }

    private Result result(Map<String, Long> effects) {
        List<String> killed = lines().stream()
                .filter(line -> line.startsWith("killed "))
                .map(line -> line.split(" ")[1])
                .toList();
        return new Result(killed, effects, faults);
    }

    private int deaths() {
        return (int) lines().stream().filter(line -> line.startsWith("died ")).count();
    }

    private List<String> lines() {
        try {
            return Files.exists(events) ? Files.readAllLines(events) : List.of();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public void close() {
        engines.values().forEach(Forked::close);
        lab.close();
    }
}
