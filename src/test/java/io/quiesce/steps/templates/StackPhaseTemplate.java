package io.quiesce.steps.templates;

import static io.quiesce.steps.templates.Category.CEPH;
import static io.quiesce.steps.templates.Category.OPEN_VSTORAGE;
import static io.quiesce.steps.templates.Category.VERITAS;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.List;
import org.camunda.bpm.model.bpmn.instance.Activity;

/**
 * The element template for calling a phase of one stack. It maps the variables that the shipped call maps.
 *
 * <p>A call with two output mappings must have an input mapping that is an expression. Without one, the Modeler
 * overwrites the first output mapping with the second when it updates the template.
 *
 * @param key the id of the phase, and behind a dot the group of nodes if the call names one
 * @param label the name without the suffix that tells it from a step of the same name
 */
record StackPhaseTemplate(Category category, String key, int version, String label) implements Template {

    static final List<StackPhaseTemplate> ALL = List.of(
            new StackPhaseTemplate(CEPH, "ceph-drain-host", 1, "Set noout and stop OSDs"),
            new StackPhaseTemplate(CEPH, "ceph-open", 1, "Unset noout and start clients"),
            new StackPhaseTemplate(CEPH, "ceph-recover-host", 1, "Wait until host has recovered"),
            new StackPhaseTemplate(CEPH, "ceph-release-host", 1, "Prepare host for maintenance"),
            new StackPhaseTemplate(CEPH, "ceph-return-host", 1, "Return host to service"),
            new StackPhaseTemplate(CEPH, "ceph-stop-clients", 1, "Stop clients and set noout"),
            new StackPhaseTemplate(CEPH, "ceph-stop-services", 1, "Stop Ceph daemons"),
            new StackPhaseTemplate(CEPH, "ceph-wait-until-whole", 1, "Wait until Ceph has recovered"),
            new StackPhaseTemplate(OPEN_VSTORAGE, "flush-volumes", 1, "Flush volumes"),
            new StackPhaseTemplate(OPEN_VSTORAGE, "open-vstorage-health-check", 1, "Check services and vPools"),
            new StackPhaseTemplate(OPEN_VSTORAGE, "power-off-nodes.backend", 1, "Power off backend nodes"),
            new StackPhaseTemplate(OPEN_VSTORAGE, "power-off-nodes.extras", 1, "Power off extra nodes"),
            new StackPhaseTemplate(OPEN_VSTORAGE, "power-off-nodes.masters", 1, "Power off masters"),
            new StackPhaseTemplate(OPEN_VSTORAGE, "power-off-nodes.server", 1, "Power off server"),
            new StackPhaseTemplate(OPEN_VSTORAGE, "power-on-nodes.backends", 1, "Power on backend nodes"),
            new StackPhaseTemplate(OPEN_VSTORAGE, "power-on-nodes.extras", 1, "Power on extra nodes"),
            new StackPhaseTemplate(OPEN_VSTORAGE, "power-on-nodes.masters", 1, "Power on masters"),
            new StackPhaseTemplate(OPEN_VSTORAGE, "start-rabbitmq", 1, "Start RabbitMQ"),
            new StackPhaseTemplate(OPEN_VSTORAGE, "start-virtual-machines", 1, "Start virtual machines"),
            new StackPhaseTemplate(OPEN_VSTORAGE, "stop-virtual-machines", 1, "Stop virtual machines"),
            new StackPhaseTemplate(VERITAS, "close-gab-ports", 1, "Close GAB ports"),
            new StackPhaseTemplate(VERITAS, "close-volumes", 2, "Close shared volumes"),
            new StackPhaseTemplate(VERITAS, "drain-mounts", 1, "Drain mounts"),
            new StackPhaseTemplate(VERITAS, "form-cluster", 1, "Wait until cluster has formed"),
            new StackPhaseTemplate(VERITAS, "halt-applications", 2, "Halt service groups and applications"),
            new StackPhaseTemplate(VERITAS, "hand-over-master", 2, "Hand over master role"),
            new StackPhaseTemplate(VERITAS, "join-cluster", 1, "Join cluster"),
            new StackPhaseTemplate(VERITAS, "leave-cluster", 1, "Leave cluster"),
            new StackPhaseTemplate(VERITAS, "prepare-leave", 1, "Prepare node for the leave"),
            new StackPhaseTemplate(VERITAS, "put-groups-back", 1, "Put groups back"),
            new StackPhaseTemplate(VERITAS, "wait-for-groups", 1, "Wait for service groups"),
            new StackPhaseTemplate(VERITAS, "wait-until-node-may-leave", 2, "Wait until node may leave"),
            new StackPhaseTemplate(VERITAS, "watch-recovery", 1, "Watch recovery"));

    /** The clean leave calls these in place of prepare-leave. */
    private static final List<String> PARTS_OF_A_LEAVE =
            List.of("close-volumes", "halt-applications", "hand-over-master", "wait-until-node-may-leave");

    @Override
    public String id() {
        return PhaseTemplate.PREFIX + key;
    }

    @Override
    public String name() {
        return label + " (phase)";
    }

    @Override
    public ObjectNode tree() {
        Activity call = ShippedDiagrams.using(id());
        String process = call.getAttributeValue("calledElement");
        String text = ShippedDiagrams.documentation(ShippedDiagrams.of(process).getModelElementById(process));
        if (call.getLoopCharacteristics() != null) {
            text += " Make the call a sequential multi-instance with the cardinality ${masterCount}.";
        }
        TemplateDraft draft = new TemplateDraft(this, version, text, "bpmn:CallActivity").keywords(List.of(process));
        for (Setting setting : Setting.of(call)) {
            if (setting.binding() == Binding.TAKEN_BACK && setting.name().equals(PhaseTemplate.OUTCOME)) {
                draft.field(
                        Binding.TAKEN_BACK,
                        setting.name(),
                        PhaseTemplate.outcomeField(setting.value(), "The variable that gateways read."));
            } else if (!List.of(PhaseTemplate.STAGE.name(), ChangeFields.PART_OF.name())
                    .contains(setting.name())) {
                draft.fixed(setting.binding(), setting.name(), setting.value());
            }
        }
        draft.field(Binding.EXTENSION, PhaseTemplate.STAGE.name(), PhaseTemplate.STAGE);
        if (PARTS_OF_A_LEAVE.contains(process)) {
            draft.field(Binding.EXTENSION, ChangeFields.PART_OF.name(), ChangeFields.PART_OF);
        }
        return draft.tree();
    }
}
