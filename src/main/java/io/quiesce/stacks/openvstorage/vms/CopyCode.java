package io.quiesce.stacks.openvstorage.vms;

import io.quiesce.core.facts.Finding;
import io.quiesce.core.facts.FindingCode;
import io.quiesce.core.facts.FindingTemplate;
import io.quiesce.stacks.openvstorage.vms.GuestCopies.Copy;
import io.quiesce.stacks.openvstorage.vms.GuestCopies.Standing;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** The findings about the guests that a restart or a reboot must not simply start, such as second copies. */
public enum CopyCode implements FindingCode {
    HAS_COPY(
            "{vm} may have a second copy: {copy}. The run will not start a second one, and asks you instead. To avoid that, remove the guest that should not run.",
            "vm",
            "copy"),
    NOT_COMPARED(
            "The disks of {vms&} could not be compared with those of the other guests. The run compares them before it starts a guest.",
            "vms"),
    STARTS_AT_BOOT(
            "libvirt starts {vm} when this node boots, but {copy}. Two copies corrupt its disks, so the node is not powered on while both would run. Stop the other copy first, or leave this node out.",
            "vm",
            "copy"),
    STARTS_AT_REBOOT(
            "libvirt starts {vm} when this node boots, but {copy}. Two copies corrupt its disks. Stop the other copy, or run virsh autostart --disable for this one.",
            "vm",
            "copy"),
    LEFT_TO_OPENSTACK(
            "OpenStack manages {vms&}, and would stop a guest that anybody else has started. Quiesce does not start {vms|it|them}: use openstack server start once the node is back.",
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

    /** Returns a note for each node on which OpenStack manages some of these guests. */
    public static List<Finding> findOfOpenStack(List<MachineToStop> guests) {
        return guests.stream()
                .filter(MachineToStop::openStack)
                .collect(Collectors.groupingBy(
                        MachineToStop::node,
                        TreeMap::new,
                        Collectors.mapping(MachineToStop::name, Collectors.toList())))
                .entrySet()
                .stream()
                .map(node -> Finding.informs(node.getKey(), LEFT_TO_OPENSTACK, node.getValue()))
                .toList();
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
        return this == HAS_COPY || this == STARTS_AT_BOOT;
    }

    @Override
    public boolean isNotChecked() {
        return this == NOT_COMPARED;
    }
}
