package io.quiesce.runbooks.folder;

import io.quiesce.runbooks.files.DiagramText;
import io.quiesce.runbooks.files.ExtensionProperty;
import io.quiesce.runbooks.files.RunbookPurpose;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.apache.commons.codec.digest.DigestUtils;
import org.camunda.bpm.model.bpmn.instance.CallActivity;
import org.camunda.bpm.model.bpmn.instance.Process;
import org.camunda.bpm.model.bpmn.instance.StartEvent;
import org.camunda.bpm.model.bpmn.instance.UserTask;
import org.camunda.bpm.model.xml.ModelInstance;
import org.springframework.util.ConcurrentReferenceHashMap;

/**
 * A summary of one process: what is needed to group diagrams and forms into runbooks.
 *
 * @param id the process id
 * @param calls the ids of the processes that it calls
 * @param forms the ids of its forms
 * @param shownPhases the phases that it inlines, see {@link InlinedPhases}
 */
record Outline(
        String id,
        boolean isExecutable,
        boolean isStartable,
        List<String> calls,
        List<String> forms,
        List<String> shownPhases,
        Optional<String> stack,
        boolean needsSite,
        Optional<RunbookPurpose> purpose) {

    /**
     * Cached by the digest of the text, while memory allows. Otherwise one changed file would have all diagrams parsed
     * again.
     */
    private static final Map<String, List<Outline>> KNOWN = new ConcurrentReferenceHashMap<>();

    /** Returns empty if the diagram cannot be read or its process has no id. The deployment check names such a fault. */
    static Optional<Outline> of(String xml) {
        return allIn(xml).stream().filter(Outline::isExecutable).findFirst();
    }

    /** Returns every process with an id, since a diagram may have several pools; none if it cannot be read. */
    static List<Outline> allIn(String xml) {
        return KNOWN.computeIfAbsent(DigestUtils.sha256Hex(xml), digest -> {
            try {
                return DiagramText.read(xml).getModelElementsByType(Process.class).stream()
                        .filter(process -> process.getId() != null)
                        .map(Outline::of)
                        .toList();
            } catch (RuntimeException unreadable) {
                return List.of();
            }
        });
    }

    private static Outline of(Process process) {
        ModelInstance model = process.getModelInstance();
        List<CallActivity> calls = List.copyOf(model.getModelElementsByType(CallActivity.class));
        Stream<String> forms = Stream.concat(
                model.getModelElementsByType(StartEvent.class).stream().map(StartEvent::getCamundaFormRef),
                model.getModelElementsByType(UserTask.class).stream().map(UserTask::getCamundaFormRef));
        return new Outline(
                process.getId(),
                !"false".equals(process.getAttributeValue("isExecutable")),
                process.isCamundaStartableInTasklist(),
                distinct(calls.stream().map(CallActivity::getCalledElement)),
                distinct(forms),
                distinct(calls.stream()
                        .flatMap(call -> ExtensionProperty.findNonBlank(call, InlinedPhases.PART_OF).stream())),
                ExtensionProperty.findNonBlank(process, "stack"),
                ExtensionProperty.findNonBlank(process, "needsSite").equals(Optional.of("true")),
                RunbookPurpose.declaredBy(process));
    }

    private static List<String> distinct(Stream<String> ids) {
        return ids.filter(Objects::nonNull).distinct().toList();
    }
}
