package io.quiesce.runbooks.refusals;

import io.quiesce.runbooks.rules.model.DeploymentFault;
import io.quiesce.runbooks.rules.model.Violation;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.camunda.bpm.engine.ParseException;
import org.camunda.bpm.engine.Problem;
import org.camunda.bpm.engine.impl.bpmn.parser.ResourceReportImpl;

/**
 * Thrown when a deployment breaks rules. The message lists all violations, because Camunda Modeler shows only the
 * message. The REST API responds with status 400, in the engine's format for parse errors.
 */
public final class DeploymentRefusedException extends ParseException {

    private static final long serialVersionUID = 1L;

    private final transient List<Violation> violations;

    public DeploymentRefusedException(List<Violation> violations) {
        super(message(violations), violations.get(0).file(), List.of(), List.of());
        this.violations = List.copyOf(violations);
        resorceReports.clear();
        Map<String, List<Problem>> byFile = new LinkedHashMap<>();
        for (Violation violation : violations) {
            byFile.computeIfAbsent(violation.file(), file -> new ArrayList<>()).add(new AtElement(violation));
        }
        byFile.forEach((file, problems) -> resorceReports.add(new ResourceReportImpl(file, problems, List.of())));
    }

    public List<Violation> violations() {
        return violations;
    }

    private static String message(List<Violation> violations) {
        List<DeploymentFault> faults = DeploymentFault.groupByCause(violations);
        StringBuilder message = new StringBuilder("Deployment refused; the current version stays in use. %s:"
                .formatted(faults.size() == 1 ? "1 problem" : faults.size() + " problems"));
        faults.forEach(fault -> message.append('\n').append(fault.sentence()));
        return message.append("\nThe rules are explained at /manual/reference/rules.")
                .toString();
    }

    /** Adapts a violation to the engine's {@link Problem}. A violation has no line or column. */
    private record AtElement(Violation violation) implements Problem {

        @Override
        public String getMessage() {
            return "[%s] %s %s".formatted(violation.rule().id(), violation.problem(), violation.remedy());
        }

        @Override
        public int getLine() {
            return 0;
        }

        @Override
        public int getColumn() {
            return 0;
        }

        @Override
        public String getMainElementId() {
            return violation.element();
        }

        @Override
        public List<String> getElementIds() {
            return List.of(violation.element());
        }
    }
}
