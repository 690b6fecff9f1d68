package io.quiesce.runbooks.refusals;

import static org.assertj.core.api.Assertions.assertThat;

import io.quiesce.runbooks.refusals.RefusedRequest.RequestTarget;
import java.util.List;
import org.camunda.bpm.engine.AuthorizationException;
import org.camunda.bpm.engine.ProcessEngineException;
import org.camunda.bpm.engine.authorization.MissingAuthorization;
import org.junit.jupiter.api.Test;

class RefusedRequestTest {

    @Test
    void findsTheRefusalInsideAnEngineException() {
        DecisionRefused refused = new DecisionRefused("The decision 'x' is unknown.").in("run");
        RuntimeException wrapped = new ProcessEngineException("while invoking the listener", refused);

        assertThat(RefusedRequest.of(wrapped))
                .contains(new RefusedRequest(RequestTarget.RUN, "run", "The decision 'x' is unknown."));
    }

    @Test
    void namesTheRequestBeforeTheReason() {
        assertThat(RefusedRequest.of(new NotNow()))
                .contains(new RefusedRequest(RequestTarget.RUN, "", "Shut down, ovs-lab: Not now."));
    }

    private static final class NotNow extends ProcessEngineException implements Refusal {

        private static final long serialVersionUID = 1L;

        NotNow() {
            super("Not now.");
        }

        @Override
        public String requestDescription() {
            return "Shut down, ovs-lab";
        }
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
