package io.quiesce.run.reload;

import io.quiesce.inventory.Inventory;
import io.quiesce.inventory.yaml.InvalidInventoryException;
import io.quiesce.inventory.yaml.InventoryVersion;
import io.quiesce.inventory.yaml.WatchedInventory;
import io.quiesce.run.lock.ClusterLock;
import io.quiesce.run.lock.RunInventories;
import io.quiesce.run.lock.RunInventories.InventoryCopy;
import io.quiesce.run.step.BeforeStep;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The inventory that this engine uses: the last valid file, except that locked clusters stay as they were when their
 * lock was taken. Thread-safe.
 */
public final class InventoryInForce implements BeforeStep {

    private static final Logger log = LoggerFactory.getLogger(InventoryInForce.class);

    private final WatchedInventory file;
    private final RunInventories stored;
    private final List<Runnable> listeners = new CopyOnWriteArrayList<>();
    private final Set<String> unreadableVersions = ConcurrentHashMap.newKeySet();
    private final AtomicLong queries = new AtomicLong();
    private final AtomicReference<State> state;

    /**
     * @param query the number of the query that found these locks
     * @param locked by the name of the cluster or site
     */
    private record State(
            long query, InventoryVersion file, Map<String, InventoryVersion> locked, MergedInventory merged) {}

    public InventoryInForce(WatchedInventory file, RunInventories stored) {
        this.file = file;
        this.stored = stored;
        InventoryVersion first = file.lastGood();
        this.state = new AtomicReference<>(new State(0, first, Map.of(), new MergedInventory(first, Map.of())));

        catchUp();
    }

    /** Returns an inventory that always answers with the entries in force. */
    public Inventory inventory() {
        return new Inventory(() -> currentState().merged().inventory().entries(), listeners::add);
    }

    List<Runnable> listeners() {
        return listeners;
    }

    /**
     * Rebuilds the inventory from the cluster locks and the last valid file. It holds no monitor, since callers may
     * hold pooled connections. Of two concurrent calls the later one wins, because its data is at least as recent.
     */
    @Override
    public void catchUp() {
        long query = queries.incrementAndGet();
        State before = currentState();
        InventoryVersion lastGood = file.lastGood();
        Map<String, InventoryVersion> known = new HashMap<>();
        before.locked().values().forEach(version -> known.put(version.id(), version));
        known.put(before.file().id(), before.file());
        known.put(lastGood.id(), lastGood);
        Map<String, InventoryVersion> locked = new HashMap<>();
        stored.findVersions()
                .forEach((name, id) -> locked.put(name, known.computeIfAbsent(id, any -> load(id, lastGood))));
        MergedInventory merged = lastGood.equals(before.file()) && locked.equals(before.locked())
                ? before.merged()
                : new MergedInventory(lastGood, locked);
        State after = new State(query, lastGood, locked, merged);
        state.updateAndGet(other -> other.query() > query ? other : after);
    }

    private InventoryVersion load(String id, InventoryVersion lastGood) {
        InventoryCopy copy = stored.findCopy(id).orElseGet(() -> copyOf(lastGood));
        return new InventoryVersion(id, copy.text(), NodeLogins.restored(copy.logins(), parsed(copy, lastGood)));
    }

    /**
     * Falls back to the file if a run's copy no longer parses. The run's plan and machine identities are still checked.
     */
    private Inventory parsed(InventoryCopy copy, InventoryVersion lastGood) {
        try {
            return copy.text().equals(lastGood.text()) ? lastGood.inventory() : file.parse(copy.text());
        } catch (InvalidInventoryException faulty) {
            if (unreadableVersions.add(copy.version())) {
                log.warn("A run's copy of the inventory is unusable, so it takes the file. {}", faulty.getMessage());
            }
            return lastGood.inventory();
        }
    }

    /** Stores the inventory of a run, in the transaction that has taken its lock. */
    public void saveForRun(ClusterLock lock) {
        stored.save(lock.runId(), copyOf(currentState().merged().sourceOf(lock.cluster())));
    }

    private static InventoryCopy copyOf(InventoryVersion version) {
        return new InventoryCopy(version.id(), version.text(), NodeLogins.toJson(version.inventory()));
    }

    /** Returns why these clusters cannot be locked: one shares a host with a cluster whose change is pending. */
    public Optional<String> overlap(Collection<String> clusters) {
        return currentState().merged().overlap(clusters);
    }

    /** Returns why the file is refused; empty if it is good. */
    public Optional<InvalidInventoryException> refusal() {
        return file.refusal();
    }

    public List<PendingChange> pending() {
        return currentState().merged().pending();
    }

    /** Returns the locked clusters and sites that come from the file, because the copy of their run is unusable. */
    public List<String> withoutTheirCopy() {
        return currentState().locked().entrySet().stream()
                .filter(each -> unreadableVersions.contains(each.getValue().id()))
                .map(Map.Entry::getKey)
                .sorted()
                .toList();
    }

    private State currentState() {
        return Objects.requireNonNull(state.get());
    }
}
