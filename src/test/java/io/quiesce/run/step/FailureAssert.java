package io.quiesce.run.step;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import io.quiesce.core.basics.Json;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;

/** Asserts the code and the values of a failure, so that a test survives a change of wording. */
public record FailureAssert(Failure failure) {

    public static FailureAssert assertThatFailure(Failure failure) {
        return new FailureAssert(failure);
    }

    public static FailureAssert assertThatFailure(Outcome outcome) {
        assertThat(outcome).isInstanceOf(Outcome.Failed.class);
        return new FailureAssert(((Outcome.Failed) outcome).failure());
    }

    /** @param variable the value of the process variable {@code failure} */
    public static FailureAssert assertThatVariable(Object variable) {
        assertThat(variable).as("the variable 'failure'").isNotNull();
        return new FailureAssert(Json.read("a failure", variable.toString(), Failure.class));
    }

    public static FailureAssert assertThatRefusal(ThrowingCallable step) {
        StepRefusedException refused = catchThrowableOfType(StepRefusedException.class, step);
        assertThat(refused).as("the refusal").isNotNull();
        return new FailureAssert(refused.failure());
    }

    public FailureAssert hasReason(FailureReason reason) {
        assertThat(failure.code()).as("the code of %s", failure).isEqualTo(reason.code());
        return this;
    }

    /** Asserts that these nodes are among the affected ones. */
    public FailureAssert isOn(String... nodes) {
        assertThat(failure.node().split(", ")).as("the nodes of %s", failure).contains(nodes);
        return this;
    }

    /** Asserts that the text has these values: names, numbers, or what a host printed. Not for our own sentences. */
    public FailureAssert mentions(String... values) {
        assertThat(failure.text()).contains(values);
        return this;
    }

    public FailureAssert doesNotMention(String value) {
        assertThat(failure.text()).doesNotContain(value);
        return this;
    }
}
