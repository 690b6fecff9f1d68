package io.quiesce.stacks.openvstorage.vms;

import io.quiesce.core.facts.Finding;
import io.quiesce.core.facts.FindingCode;
import io.quiesce.core.facts.FindingTemplate;
import io.quiesce.stacks.openvstorage.vms.GuestCopies.Copy;
import io.quiesce.stacks.openvstorage.vms.GuestCopies.Standing;
import java.util.ArrayList;
import java.util.List;

/** The findings about second copies of the guests that a restart or a reboot is to start. */
public enum CopyCode implements FindingCode {
    HAS_COPY(
            "{vm} may have a second copy: {copy}. The run will not start a second one, and asks you instead. To avoid that, remove the guest that should not run.",
            "vm",
            "copy"),
    NOT_COMPARED(
            "The disks of {vms&} could not be compared with those of the other guests. The run compares them before it starts a guest.",
            "vms");

    private final FindingTemplate template;

    CopyCode(String sentence, String... names) {
        template = new FindingTemplate(sentence, List.of(names));
    }

    /** Returns a warning for each of these guests that has a copy, and one note for those of which that is unknown. */
    public static List<Finding> find(String cluster, GuestCopies copies, List<MachineToStart> toStart) {
        List<Finding> findings = new ArrayList<>();
        List<String> unknown = new ArrayList<>();
        List<Copy> held = copies.judgeTogether(toStart).values().stream()
                .filter(verdict -> verdict.standing() == Standing.HELD)
                .flatMap(verdict -> verdict.copy().stream())
                .toList();
        for (Copy copy : held) {
            if (!copy.isCertain()) {
                unknown.add(copy.guest().name());
            } else {
                findings.add(Finding.needsConsent(
                        copy.guest().node(), HAS_COPY, copy.guest().name(), copy.phrase()));
            }
        }
        if (!unknown.isEmpty()) {
            findings.add(Finding.informs(cluster, NOT_COMPARED, unknown));
        }
        return findings;
    }

    @Override
    public String prefix() {
        return "openvstorage.guest";
    }

    @Override
    public FindingTemplate template() {
        return template;
    }

    @Override
    public boolean isNoteOnBattery() {
        return this == HAS_COPY;
    }

    @Override
    public boolean isNotChecked() {
        return this == NOT_COMPARED;
    }
}
