package io.quiesce.runbooks.refusals;

import static org.assertj.core.api.Assertions.assertThat;

import io.quiesce.core.refusal.RequestRefused;
import io.quiesce.runbooks.refusals.RefusedRequest.RequestTarget;
import java.util.List;
import org.camunda.bpm.engine.AuthorizationException;
import org.camunda.bpm.engine.ProcessEngineException;
import org.camunda.bpm.engine.authorization.MissingAuthorization;
import org.junit.jupiter.api.Test;

class RefusedRequestTest {

    @Test
    void findsTheRefusalInsideAnEngineException() {
        RequestRefused refused =
                RequestRefused.wrong("The decision 'x' is unknown.").inRun("run");
        RuntimeException wrapped = new ProcessEngineException("while invoking the listener", refused);

        assertThat(RefusedRequest.of(wrapped))
                .contains(new RefusedRequest(RequestTarget.RUN, "run", "The decision 'x' is unknown."));
    }

    @Test
    void namesTheRequestBeforeTheReason() {
        assertThat(RefusedRequest.of(RequestRefused.wrong("Not now.").forStart("Shut down", "ovs-lab")))
                .contains(new RefusedRequest(RequestTarget.RUN, "", "Shut down, ovs-lab: Not now."));
    }

    @Test
    void isAboutTheTaskOrTheInstanceForWhichARightIsMissing() {
        assertThat(RefusedRequest.of(missing("TASK_WORK", "Task", "4711")))
                .hasValueSatisfying(attempt -> assertThat(attempt.target()).isEqualTo(RequestTarget.TASK))
                .hasValueSatisfying(attempt -> assertThat(attempt.id()).isEqualTo("4711"));
        assertThat(RefusedRequest.of(missing("UPDATE", "ProcessInstance", "4712"))
                        .map(RefusedRequest::target))
                .contains(RequestTarget.PROCESS_INSTANCE);
        assertThat(RefusedRequest.of(missing("CREATE", "Deployment", null)).map(RefusedRequest::target))
                .contains(RequestTarget.OTHER);
    }

    @Test
    void isNoneWhenSomebodyOnlyWantedToRead() {
        assertThat(RefusedRequest.of(missing("READ", "Task", "4711"))).isEmpty();
        assertThat(RefusedRequest.of(missing("READ_HISTORY", "ProcessDefinition", "x")))
                .isEmpty();
    }

    @Test
    void anUnexpectedExceptionIsNotARefusedAttempt() {
        assertThat(RefusedRequest.of(new IllegalStateException("broken"))).isEmpty();
    }

    private static AuthorizationException missing(String permission, String type, String id) {
        return new AuthorizationException("olga", List.of(new MissingAuthorization(permission, type, id)));
    }
}
