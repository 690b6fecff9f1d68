package io.quiesce.run.lock;

import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/** What one run has learnt, by {@link Memo}. Each call goes to the database, and a change holds a row lock. */
public final class Memory {

    private final Memos memos;
    private final String runId;

    Memory(Memos memos, String runId) {
        this.memos = memos;
        this.runId = runId;
    }

    public <T> T get(Memo<T> memo) {
        return memos.find(runId, memo).orElse(memo.empty());
    }

    /** Writes the memo even if its value stays the same. The change may be applied twice. */
    public <T> void change(Memo<T> memo, UnaryOperator<T> change) {
        memos.change(runId, memo, change);
    }

    /** Like {@link #change}, but writes nothing if the value would stay the same, as it does in most polls. */
    public <T> void changeIfDifferent(Memo<T> memo, UnaryOperator<T> change) {
        T before = get(memo);
        if (!change.apply(before).equals(before)) {
            change(memo, change);
        }
    }

    public <T> void set(Memo<T> memo, T value) {
        changeIfDifferent(memo, _ -> value);
    }

    /** Sets one entry of a map. */
    public <V> void put(Memo<Map<String, V>> memo, String key, V value) {
        changeIfDifferent(memo, before -> {
            Map<String, V> all = new HashMap<>(before);
            all.put(key, value);
            return all;
        });
    }

    /** Adds the names that the list lacks, and sorts it. */
    public void add(Memo<List<String>> memo, Collection<String> names) {
        changeIfDifferent(
                memo,
                before -> Stream.concat(before.stream(), names.stream())
                        .distinct()
                        .sorted()
                        .toList());
    }

    public void remove(Memo<List<String>> memo, Collection<String> names) {
        changeIfDifferent(
                memo,
                before -> before.stream().filter(name -> !names.contains(name)).toList());
    }

    public CheckResults checks() {
        return new CheckResults(this);
    }

    public void forget(Memo<?> memo) {
        memos.delete(runId, memo);
    }
}
