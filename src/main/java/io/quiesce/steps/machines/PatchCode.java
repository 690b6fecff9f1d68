package io.quiesce.steps.machines;

import io.quiesce.core.command.Reading;
import io.quiesce.core.facts.Finding;
import io.quiesce.core.facts.FindingCode;
import io.quiesce.core.facts.FindingTemplate;
import io.quiesce.remote.hosts.RebootNeed;
import java.util.ArrayList;
import java.util.List;

/** The findings about the patch and the reboot of a node. */
public enum PatchCode implements FindingCode {
    NO_REBOOT_PROGRAM("It cannot be rebooted, since it has neither shutdown nor systemctl in its PATH."),
    MAY_NOT_REBOOT("It cannot be rebooted, since commands do not run as root there. Set sudo: true in the inventory."),
    NO_PACKAGE_MANAGER(
            "Its patch is auto, but it has none of apt-get, dnf and zypper. Give it a patch line of its own."),
    AUTO_COMMAND("The patch runs: {command}", "command"),
    TOUCHES_STACK(
            "The patch would change or remove packages of the stack: {packages}. Hold them, or upgrade the stack by its"
                    + " own procedure first.",
            "packages"),
    REMOVES(
            "The patch would remove {package}, which was installed by hand. To keep it, hold it before you start.",
            "package"),
    NOT_TRIED("The dry run of the patch failed: {reason}. That is repeated before anything is installed.", "reason"),
    PACKAGES_UNKNOWN("The installed packages of the stack cannot be listed: {reason}.", "reason"),
    INVERTED_NEEDED(
            "Its needed line ends with needs-restarting, which exits with 1 if a reboot is needed. Quiesce takes 1 for"
                    + " no. Write needed: auto, or put ! before the program."),
    NEED_UNKNOWN("Cannot check whether it needs a reboot: {reason}.", "reason"),
    SAYS_NOT_NEEDED("The needed line says that no reboot is needed, and prints: {output}", "output");

    private final FindingTemplate template;

    PatchCode(String sentence, String... names) {
        template = new FindingTemplate(sentence, List.of(names));
    }

    @Override
    public String prefix() {
        return "patch";
    }

    @Override
    public FindingTemplate template() {
        return template;
    }

    /** Returns what the plan says about a node's answer to its needed line. */
    public static List<Finding> aboutNeed(String node, String line, Reading<RebootNeed> answer) {
        List<Finding> findings = new ArrayList<>();
        if (RebootNeed.isInverted(line)) {
            findings.add(Finding.needsConsent(node, INVERTED_NEEDED));
        }
        if (answer instanceof Reading.NotRead<RebootNeed> unknown) {
            findings.add(Finding.needsConsent(node, NEED_UNKNOWN, unknown.why()).withKind("needed"));
        }
        answer.asOptional()
                .filter(need -> !need.isNeeded() && !need.output().isEmpty())
                .ifPresent(need -> findings.add(Finding.informs(node, SAYS_NOT_NEEDED, need.output())));
        return findings;
    }
}
