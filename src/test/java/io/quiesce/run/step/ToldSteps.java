package io.quiesce.run.step;

import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import org.camunda.bpm.engine.delegate.DelegateExecution;

/** The step {@code doAsTold}. Runs the code that a test set for the variable {@code script}, and records calls. */
public final class ToldSteps implements Step {

    private final Map<String, Step> told = new ConcurrentHashMap<>();
    private final Map<String, Consumer<DelegateExecution>> toldDelegates = new ConcurrentHashMap<>();
    private final Queue<Hang> hangs = new ConcurrentLinkedQueue<>();
    private final Map<String, List<Run>> done = new ConcurrentHashMap<>();

    /** A step that hangs until it is let go, at the latest by {@link #letAllGo}. */
    public Hang hanging(Outcome outcome) {
        Hang hang = new Hang(outcome);
        hangs.add(hang);
        return hang;
    }

    /** Releases all hanging steps and waits for them. Call it after each test, so that no thread stays behind. */
    public void letAllGo() {
        hangs.forEach(Hang::letGo);
        hangs.forEach(Hang::awaitGone);
        hangs.clear();
    }

    public void tell(String script, Step step) {
        told.put(script, step);
    }

    /** Sets the behaviour of the delegate {@code delegateAsTold} for this script. */
    public void tellDelegate(String script, Consumer<DelegateExecution> delegate) {
        toldDelegates.put(script, delegate);
    }

    /** Returns the contexts that the step has received for this script. */
    public List<Run> asked(String script) {
        return List.copyOf(done.getOrDefault(script, List.of()));
    }

    @Override
    public Outcome run(Run context) {
        String script = context.input("script");
        Step step = told.get(script);
        done.computeIfAbsent(script, key -> new CopyOnWriteArrayList<>()).add(context);
        if (step == null) {
            throw new IllegalStateException("nobody told what to do for " + script);
        }
        return step.run(context);
    }

    public void delegate(DelegateExecution execution) {
        toldDelegates
                .getOrDefault((String) execution.getVariable("script"), nothing -> {})
                .accept(execution);
    }
}
