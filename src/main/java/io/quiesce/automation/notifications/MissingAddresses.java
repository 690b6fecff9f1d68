package io.quiesce.automation.notifications;

import io.quiesce.runbooks.files.DiagramText;
import io.quiesce.runbooks.files.FileText;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import org.camunda.bpm.engine.IdentityService;
import org.camunda.bpm.engine.RepositoryService;
import org.camunda.bpm.engine.impl.identity.Authentication;
import org.camunda.bpm.engine.repository.ProcessDefinition;
import org.camunda.bpm.model.bpmn.BpmnModelInstance;
import org.camunda.bpm.model.bpmn.instance.UserTask;
import org.springframework.stereotype.Component;

/**
 * Finds groups without an address and other missing notification settings, for the front page. Thread-safe, read-only.
 */
@Component
public final class MissingAddresses {

    private static final Set<String> ALWAYS = Set.of("operator", "approver");

    private final Receivers receivers;
    private final NotificationSettings settings;
    private final HomeAddress home;
    private final RepositoryService repository;
    private final IdentityService identity;

    /** Caches the candidate groups by process definition id. The diagram of a definition never changes. */
    private final Map<String, Set<String>> candidates = new ConcurrentHashMap<>();

    MissingAddresses(
            Receivers receivers,
            NotificationSettings settings,
            HomeAddress home,
            RepositoryService repository,
            IdentityService identity) {
        this.receivers = receivers;
        this.settings = settings;
        this.home = home;
        this.repository = repository;
        this.identity = identity;
    }

    /** Returns one sentence for each gap; empty if every group has an address and notifications have links. */
    public List<String> sentences() {
        if (!settings.isOn()) {
            return List.of("No notifications are configured, so nobody is alerted when a run needs attention.");
        }
        List<String> sentences = new ArrayList<>();
        List<String> untold = receivers.groupsWithoutAddress(askedGroups());
        if (!untold.isEmpty()) {
            sentences.add("These groups have no email address or webhook, and get no notifications: %s."
                    .formatted(String.join(", ", untold)));
        }
        if (!home.isSet()) {
            sentences.add("Notifications have no links, since quiesce.address is not set.");
        }
        return sentences;
    }

    /** Returns the operators, the approvers and the candidate groups of each diagram's newest version. */
    Set<String> askedGroups() {
        // a visitor of the front page may lack the right to read diagrams
        Authentication visitor = identity.getCurrentAuthentication();
        identity.clearAuthentication();
        try {
            List<String> ids = repository.createProcessDefinitionQuery().latestVersion().list().stream()
                    .map(ProcessDefinition::getId)
                    .toList();
            candidates.keySet().retainAll(ids);
            Set<String> groups = new TreeSet<>(ALWAYS);
            ids.forEach(id -> groups.addAll(candidates.computeIfAbsent(id, this::candidatesIn)));
            return groups;
        } finally {
            if (visitor != null) {
                identity.setAuthentication(visitor);
            }
        }
    }

    private Set<String> candidatesIn(String definition) {
        return diagram(definition).getModelElementsByType(UserTask.class).stream()
                .map(UserTask::getCamundaCandidateGroupsList)
                .flatMap(Collection::stream)
                // skip expressions, which only the engine can evaluate
                .filter(group -> !group.contains("{"))
                .collect(Collectors.toSet());
    }

    /** Avoids the engine's parser, which would load any schema that an old diagram refers to. */
    private BpmnModelInstance diagram(String definition) {
        try (InputStream diagram = repository.getProcessModel(definition)) {
            return DiagramText.read(FileText.of(diagram.readAllBytes()).text());
        } catch (IOException e) {
            throw new UncheckedIOException("the diagram " + definition + " cannot be read", e);
        }
    }
}
