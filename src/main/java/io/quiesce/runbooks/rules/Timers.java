package io.quiesce.runbooks.rules;

import io.quiesce.runbooks.rules.model.Contents;
import io.quiesce.runbooks.rules.model.Diagram;
import io.quiesce.runbooks.rules.model.Expressions;
import io.quiesce.runbooks.rules.model.Located;
import io.quiesce.runbooks.rules.model.Rule;
import io.quiesce.runbooks.rules.model.Violation;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.camunda.bpm.engine.ProcessEngineException;
import org.camunda.bpm.engine.impl.calendar.BusinessCalendar;
import org.camunda.bpm.engine.impl.calendar.CycleBusinessCalendar;
import org.camunda.bpm.engine.impl.calendar.DueDateBusinessCalendar;
import org.camunda.bpm.engine.impl.calendar.DurationBusinessCalendar;
import org.camunda.bpm.model.bpmn.instance.Event;
import org.camunda.bpm.model.bpmn.instance.Expression;
import org.camunda.bpm.model.bpmn.instance.TimerEventDefinition;
import org.jspecify.annotations.Nullable;

/** Checks that the engine's calendars can parse the date, duration or cycle of each timer. */
final class Timers {

    private static final BusinessCalendar DATES = new DueDateBusinessCalendar();
    private static final BusinessCalendar DURATIONS = new DurationBusinessCalendar();
    private static final BusinessCalendar CYCLES = new CycleBusinessCalendar();

    private Timers() {}

    static Stream<Violation> brokenTimer(Contents contents) {
        FixedValues values = new FixedValues(contents);
        List<Violation> violations = new ArrayList<>();
        for (Located<Event> event : contents.elements(Event.class)) {
            Diagram.definitions(event.element(), TimerEventDefinition.class)
                    .flatMap(Timers::timesOf)
                    .flatMap(time -> unreadable(values, event, time))
                    .forEach(violations::add);
        }
        return violations.stream();
    }

    /** The time may be a variable, which has its value from a parameter or a call. */
    private static Stream<Violation> unreadable(FixedValues values, Located<Event> event, Time time) {
        if (time.isUnreadable(time.text())) {
            return Stream.of(event.violation(Rule.BROKEN_TIMER, time.problem(), time.remedy()));
        }
        String variable = Expressions.soleName(time.text()).orElse(null);
        if (variable == null) {
            return Stream.empty();
        }
        return values.find(event.diagram(), variable)
                .filter(given -> time.isUnreadable(given.value()))
                .map(given -> {
                    String problem = "'%s' is '%s', which the timer that uses it cannot read as a %s."
                            .formatted(variable, given.value(), time.kind());
                    return given.where().violation(Rule.BROKEN_TIMER, problem, time.remedy());
                });
    }

    private static Stream<Time> timesOf(TimerEventDefinition timer) {
        return Stream.of(
                        time(DATES, timer.getTimeDate(), "date", "2026-01-31T22:15:00Z"),
                        time(DURATIONS, timer.getTimeDuration(), "duration", "PT10M"),
                        time(CYCLES, timer.getTimeCycle(), "cycle", "R3/PT10M"))
                .flatMap(Optional::stream);
    }

    private static Optional<Time> time(
            BusinessCalendar calendar, @Nullable Expression time, String kind, String example) {
        // the engine strips the whitespace too
        return Optional.ofNullable(time)
                .map(written -> new Time(calendar, written.getTextContent().strip(), kind, example));
    }

    /** A timer's date, duration or cycle, as written in the diagram. */
    private record Time(BusinessCalendar calendar, String text, String kind, String example) {

        /** Whether the value is neither an expression nor a time that the calendar can parse. */
        boolean isUnreadable(String value) {
            if (!Expressions.isPlain(value)) {
                return false;
            }
            try {
                calendar.resolveDuedate(value);
                return false;
            } catch (ProcessEngineException unreadable) {
                return true;
            }
        }

        String problem() {
            return text.isEmpty()
                    ? "The timer has an empty %s.".formatted(kind)
                    : "The timer's %s '%s' cannot be read.".formatted(kind, text);
        }

        String remedy() {
            return "Write it in ISO 8601, such as %s, or as an expression.".formatted(example);
        }
    }
}
