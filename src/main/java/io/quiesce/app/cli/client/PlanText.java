package io.quiesce.app.cli.client;

import io.quiesce.app.cli.Console;
import io.quiesce.app.cli.Table;
import io.quiesce.app.cli.Text;
import io.quiesce.core.api.Check;
import io.quiesce.core.api.Plan;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Prints a plan. Nothing that the approval covers is cut; only the text of scripts is left to the caller. */
final class PlanText {

    private final Console console;

    PlanText(Console console) {
        this.console = console;
    }

    void print(Plan plan) {
        console.line();
        console.line(Text.bold("Plan: " + plan.title()));
        console.line("Requested by ", plan.startedBy(), plan.reason().isEmpty() ? "." : ": " + plan.reason());
        plan.notes().forEach(console::line);
        List<Plan.Finding> findings = joined(plan.findings());
        table(
                findings.stream().filter(Plan.Finding::notChecked).toList(),
                List.of("Not checked", "Reason"),
                finding -> List.of(Text.warning(finding.subject()), finding.text()));
        table(
                plan.changes(),
                List.of("Since the approval", "Subject", "Details"),
                change -> List.of(Text.warning(change.change()), change.where(), change.what()));
        table(
                findings.stream().filter(finding -> !finding.notChecked()).toList(),
                List.of("Finding", "Subject", "Details"),
                finding -> List.of(severity(finding.severity()), finding.subject(), finding.text()));
        checks(plan.checks());
        table(
                plan.volumes(),
                List.of("Open volume", "Held by", "Kind"),
                volume -> List.of(volume.volume(), volume.holder(), volume.kind()));
        table(
                plan.vms(),
                List.of("Virtual machine", "Node", "State", "Autostart"),
                vm -> List.of(vm.name(), vm.node(), orEmpty(vm.state()), orEmpty(vm.autostart())));
        steps(plan.steps());
        console.line();
        console.line(Text.faint("Plan hash: " + plan.hash()));
        if (plan.blocked()) {
            console.line(Text.bad("This plan cannot be approved. Fix what blocks it, and start again."));
        } else if (findings.stream().anyMatch(finding -> finding.severity().equals("needs consent"))) {
            console.line("Approving this plan accepts its warnings.");
        }
    }

    /** Merges findings with the same severity and text into one row that lists their subjects. */
    private static List<Plan.Finding> joined(List<Plan.Finding> findings) {
        Map<List<String>, Plan.Finding> rows = new LinkedHashMap<>();
        findings.forEach(finding -> rows.merge(
                List.of(finding.severity(), finding.text()),
                finding,
                (one, other) -> new Plan.Finding(
                        one.severity(),
                        one.subject() + ", " + other.subject(),
                        one.text(),
                        one.code(),
                        one.notChecked())));
        return List.copyOf(rows.values());
    }

    void printScripts(Plan plan) {
        plan.scripts().forEach((name, text) -> {
            console.line();
            console.line(Text.bold("Script " + name));
            text.stripTrailing().lines().forEach(console::line);
        });
    }

    private static Text severity(String severity) {
        return switch (severity) {
            case "blocks" -> Text.bad("blocker");
            case "needs consent" -> Text.warning("warning");
            case "informs" -> Text.faint("note");
            default -> Text.warning(severity);
        };
    }

    /**
     * Prints the details of checks that are not OK, whose sentences are already among the findings, and names those
     * that passed.
     */
    private void checks(List<Check> checks) {
        checks.stream().filter(check -> !check.status().equals("ok")).forEach(this::printDetails);
        String passed = checks.stream()
                .filter(check -> check.status().equals("ok"))
                .map(Check::name)
                .distinct()
                .filter(name -> checks.stream()
                        .noneMatch(other ->
                                other.name().equals(name) && !other.status().equals("ok")))
                .collect(Collectors.joining(", "));
        if (!passed.isEmpty()) {
            console.line();
            console.line(Text.good("Passed: "), passed);
        }
    }

    /** Prints the objects and the remedy of a check, if it has any. */
    void printDetails(Check check) {
        String advice = orEmpty(check.advice());
        if (check.objects().isEmpty() && advice.isEmpty() && check.remedy() == null) {
            return;
        }
        console.line();
        console.line(Text.bold(check.name()), check.subject().isEmpty() ? "" : " (" + check.subject() + ")");
        check.objects()
                .forEach(item -> console.line("  ", item.name(), item.detail().isEmpty() ? "" : ": " + item.detail()));
        if (check.remedy() != null) {
            console.line("  Suggested runbook: ", check.remedy().runbook());
        }
        if (!advice.isEmpty()) {
            console.line("  Remedy: ", advice);
        }
    }

    /** Not a table: a list of nodes can be long, and a command keeps its line breaks. */
    private void steps(List<Plan.Step> steps) {
        console.line();
        String where = "";
        for (Plan.Step step : steps) {
            String here = step.node() + (orEmpty(step.role()).isEmpty() ? "" : " (" + step.role() + ")");
            if (!here.equals(where)) {
                console.line(Text.bold(here.isEmpty() ? "In Quiesce" : "On " + here));
                where = here;
            }
            String kind = "%-8s".formatted(step.kind());
            console.line(
                    "%4s  ".formatted(Objects.toString(step.order(), "")),
                    step.kind().equals("change") ? Text.warning(kind) : Text.faint(kind),
                    step.what());
            orEmpty(step.command()).lines().forEach(line -> console.line(" ".repeat(16), Text.faint(line)));
        }
    }

    private <T> void table(List<T> rows, List<String> headings, Function<T, List<Object>> cells) {
        if (!rows.isEmpty()) {
            Table table = new Table(headings.toArray(String[]::new));
            rows.forEach(row -> table.row(cells.apply(row).toArray()));
            console.line();
            console.table(table);
        }
    }

    private static String orEmpty(@Nullable String text) {
        return text == null ? "" : text;
    }
}
