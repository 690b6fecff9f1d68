package io.quiesce.run.lock;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.core.type.TypeReference;
import io.quiesce.core.command.FanOut;
import io.quiesce.core.command.Target;
import io.quiesce.support.StoreFixture;
import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import org.junit.jupiter.api.Test;

class MemosTest extends StoreFixture {

    private static final Memo<String> TEXT = new Memo<>("text", new TypeReference<>() {}, "a");
    private static final Memo<List<String>> NAMES = Memo.ofNames("names");

    private Memos memosAt(int seconds) {
        return new BmcsInMemory(source).memos(clockAt(seconds));
    }

    private Memory memoryOf(String run) {
        insert("lease", "lock_key, cluster, root_id, settings", run, "east", run, "{}");
        return memosAt(0).forRun(run);
    }

    @Test
    void aMemoIsChangedRenewedAndForgotten() {
        Memory memory = memoryOf("run");
        memory.change(TEXT, text -> text + "b");
        memory.change(TEXT, text -> text + "c");
        memory.add(NAMES, List.of("n2", "n1", "n2"));
        memosAt(1).renew("run");

        assertThat(memory.get(TEXT)).isEqualTo("abc");
        assertThat(memosAt(0).findClusters(TEXT)).containsExactly("east");
        assertThat(memosAt(0).findLatest(TEXT, "east", 5)).containsExactly(new Memos.Dated<>("run", at(1), "abc"));

        memory.forget(TEXT);
        assertThat(memory.get(TEXT)).isEqualTo("a");
        assertThat(memory.get(NAMES)).containsExactly("n1", "n2");
    }

    @Test
    void aValueThatStaysTheSameIsNotWritten() {
        Memory memory = memoryOf("run");

        memory.remove(NAMES, List.of("n1"));
        memory.set(TEXT, "a");

        assertThat(jdbc.sql("select name from memo").query(String.class).list()).isEmpty();
    }

    /** Steps behind a parallel gateway begin at the same moment. */
    @Test
    void concurrentFirstWritesOfAMemoAreAllKept() {
        List<Target> steps = Target.listOf("east", List.of("1", "2", "3", "4"));

        try (ExecutorService threads = Executors.newFixedThreadPool(4)) {
            for (int run = 0; run < 50; run++) {
                Memory memory = memoryOf("run" + run);
                new FanOut(threads, 4).runOnEach(steps, _ -> {
                    memory.change(TEXT, text -> text + "x");
                    return true;
                });

                assertThat(memory.get(TEXT)).isEqualTo("axxxx");
            }
        }
    }
}
