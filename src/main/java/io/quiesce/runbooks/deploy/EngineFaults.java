package io.quiesce.runbooks.deploy;

import io.quiesce.runbooks.files.DiagramText;
import io.quiesce.runbooks.files.FileKind;
import io.quiesce.runbooks.files.FileText;
import io.quiesce.runbooks.rules.model.Rule;
import io.quiesce.runbooks.rules.model.Violation;
import io.quiesce.runbooks.sandbox.SandboxPlugin;
import java.io.ByteArrayInputStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.camunda.bpm.engine.ParseException;
import org.camunda.bpm.engine.impl.bpmn.deployer.BpmnDeployer;
import org.camunda.bpm.engine.impl.bpmn.parser.BpmnParseListener;
import org.camunda.bpm.engine.impl.bpmn.parser.BpmnParser;
import org.camunda.bpm.engine.impl.cfg.ProcessEngineConfigurationImpl;
import org.camunda.bpm.engine.impl.cfg.StandaloneProcessEngineConfiguration;
import org.camunda.bpm.engine.impl.context.Context;
import org.camunda.bpm.engine.impl.history.HistoryLevel;
import org.camunda.bpm.engine.impl.persistence.entity.DeploymentEntity;
import org.jspecify.annotations.Nullable;

/**
 * Collects the errors that the engine's own parser finds in the diagrams of a deployment. Without this class, the
 * engine would parse the diagrams only after all rules pass. It would also stop at the first faulty file.
 */
public final class EngineFaults {

    private EngineFaults() {}

    /** Does some work with an engine that has only its parser: no database, no threads. */
    public static <T> T withParserOnly(BpmnParseListener listener, Supplier<T> work) {
        Context.setProcessEngineConfiguration(new ParserOnly(listener));
        try {
            return work.get();
        } finally {
            Context.removeProcessEngineConfiguration();
        }
    }

    private static final class ParserOnly extends StandaloneProcessEngineConfiguration {

        ParserOnly(BpmnParseListener listener) {
            SandboxPlugin.restrictParser(this);
            setCustomPostBPMNParseListeners(new ArrayList<>(List.of(listener)));
            setHistoryLevel(HistoryLevel.HISTORY_LEVEL_NONE);
            // a rule reports a missing time to live, and the server's default keeps the parser from doing so
            setEnforceHistoryTimeToLive(false);
            initExpressionManager();
            initBusinessCalendarManager();
            initFormTypes();
            initFormFieldValidators();
            initFailedJobCommandFactory();
            setDeployers(List.of(getBpmnDeployer()));
        }
    }

    /** Returns the parser's errors, except at places where a rule has already found a violation. */
    static List<Violation> find(DeploymentEntity deployment, Map<String, FileText> files, List<Violation> found) {
        @Nullable ProcessEngineConfigurationImpl engine = Context.getProcessEngineConfiguration();
        if (engine == null) {
            return List.of();
        }
        BpmnParser parser = engine.getDeployers().stream()
                .filter(BpmnDeployer.class::isInstance)
                .map(deployer -> ((BpmnDeployer) deployer).getBpmnParser())
                .findFirst()
                .orElseThrow();
        return files.entrySet().stream()
                .filter(file -> FileKind.of(file.getKey(), file.getValue().text()) == FileKind.DIAGRAM)
                .filter(file -> found.stream().noneMatch(violation -> isUnreadable(violation, file.getKey())))
                .flatMap(file -> faults(
                        parser, deployment, file.getKey(), file.getValue().text()))
                .filter(fault -> found.stream().noneMatch(violation -> covers(violation, fault)))
                .toList();
    }

    private static boolean isUnreadable(Violation violation, String file) {
        return violation.rule() == Rule.UNREADABLE_FILE && violation.file().equals(file);
    }

    /** A fault that names no element counts as covered by any violation in its file. */
    private static boolean covers(Violation violation, Violation fault) {
        return violation.file().equals(fault.file())
                && (fault.element().isEmpty() || violation.element().equals(fault.element()));
    }

    private static Stream<Violation> faults(BpmnParser parser, DeploymentEntity deployment, String file, String text) {
        byte[] bytes = DiagramText.forParser(text).getBytes(StandardCharsets.UTF_8);
        try {
            parser.createParse()
                    .sourceInputStream(new ByteArrayInputStream(bytes))
                    .deployment(deployment)
                    .name(file)
                    .execute();
            return Stream.empty();
        } catch (ParseException refused) {
            return refused.getResorceReports().stream()
                    .flatMap(report -> report.getErrors().stream())
                    .map(error ->
                            fault(file, Objects.requireNonNullElse(error.getMainElementId(), ""), error.getMessage()));
        } catch (RuntimeException refused) {
            return Stream.of(fault(file, "", String.valueOf(refused.getMessage())));
        }
    }

    private static Violation fault(String file, String element, String message) {
        return new Violation(
                file,
                element,
                Rule.REFUSED_BY_ENGINE,
                "The engine cannot run it: %s.".formatted(message.strip().replaceFirst("\\.$", "")),
                "Correct it in Camunda Modeler.");
    }
}
