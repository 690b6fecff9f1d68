package io.quiesce.steps.machines;

import io.quiesce.run.lock.ChildRun;
import io.quiesce.run.series.Series;
import io.quiesce.run.step.Run;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;
import org.springframework.util.ConcurrentLruCache;

/**
 * Lets the plan-only runs of one series share what they read from hosts. Otherwise the plan of each node would visit
 * all nodes. A run that works for real always reads afresh. Thread-safe.
 */
@Component
public final class SeriesReadings {

    /** A small cache is enough: only series that are being planned need it, and evicted readings are taken again. */
    private final ConcurrentLruCache<List<String>, Readings> byPlanning =
            new ConcurrentLruCache<>(8, any -> new Readings());

    /** Each reading is taken by the first run that needs it; the others wait for it. */
    public static final class Readings {

        private final Map<Object, Holder<?>> byKey = new ConcurrentHashMap<>();

        /** @param key says what is read, and where */
        @SuppressWarnings("unchecked")
        public <T> T get(Object key, Supplier<T> read) {
            Holder<T> holder = (Holder<T>) byKey.computeIfAbsent(key, any -> new Holder<T>());
            return holder.get(read);
        }
    }

    private static final class Holder<T> {

        private @Nullable T value;

        synchronized T get(Supplier<T> read) {
            if (value == null) {
                value = read.get();
            }
            return value;
        }
    }

    public Readings forStep(Run run) {
        return run.asChild()
                .filter(ChildRun::planOnly)
                .map(child ->
                        byPlanning.get(List.of(child.parentId(), Series.planningOf(child.turn()), child.cluster())))
                .orElseGet(Readings::new);
    }
}
