package io.quiesce.runbooks.rules;

import io.quiesce.core.command.Programs;
import io.quiesce.core.command.Script;
import io.quiesce.core.command.ScriptNames;
import io.quiesce.inventory.yaml.StackFile;
import io.quiesce.runbooks.files.FileKind;
import io.quiesce.runbooks.files.FileText;
import io.quiesce.runbooks.files.Limit;
import io.quiesce.runbooks.files.ScriptFiles;
import io.quiesce.runbooks.files.ScriptText;
import io.quiesce.runbooks.files.UnusableScriptException;
import io.quiesce.runbooks.rules.model.Contents;
import io.quiesce.runbooks.rules.model.GivenInputs;
import io.quiesce.runbooks.rules.model.Located;
import io.quiesce.runbooks.rules.model.Rule;
import io.quiesce.runbooks.rules.model.Violation;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/** Checks the scripts that commands name. */
final class ScriptRules {

    private static final int CHARACTERS_PER_UNIT = 16;

    private final Contents contents;
    private final ScriptFiles scripts;
    private final Set<String> usable = new HashSet<>();
    private final List<Violation> violations = new ArrayList<>();

    /** The script that each submitted file was first taken for. */
    private final Map<String, String> takenFor = new HashMap<>();

    private ScriptRules(Contents contents) {
        this.contents = contents;
        this.scripts = new ScriptFiles(contents.submission().files());
    }

    static Stream<Violation> unusableScript(Contents contents) {
        ScriptRules rules = new ScriptRules(contents);
        GivenInputs.findAll(contents)
                .filter(given -> given.step().sendsCommand())
                .forEach(given -> given.constants().forEach((input, line) -> {
                    if (CommandRules.LINES.contains(input) && line.contains(ScriptNames.FOLDER)) {
                        rules.checkLine(given.where(), line);
                    }
                }));
        contents.submission().files().forEach(rules::checkStackFile);
        return rules.violations.stream();
    }

    static Stream<Violation> scriptTimeout(Contents contents) {
        return contents.submission().files().entrySet().stream()
                .filter(file -> FileKind.of(file.getKey(), file.getValue().text()) == FileKind.OTHER
                        && !file.getKey().endsWith(".yml"))
                .flatMap(file -> new ScriptText(file.getValue().text())
                        .timeoutFault().stream()
                                .map(fault -> new Violation(
                                        file.getKey(),
                                        Rule.SCRIPT_TIMEOUT,
                                        "The timeout of the script %s.".formatted(fault),
                                        "Write one line such as '# timeout: 300'.")));
    }

    private void checkStackFile(String name, FileText file) {
        if (name.matches("(.*/)?stack\\.yml")) {
            contents.budget().spend(file.text().length() / CHARACTERS_PER_UNIT);
            try {
                StackFile.read(file.text()).preflight().forEach(check -> checkPreflight(name, check));
            } catch (IllegalArgumentException faults) {
                violations.add(
                        new Violation(
                                name,
                                Rule.UNUSABLE_SCRIPT,
                                "The description of the stack is invalid: %s.".formatted(faults.getMessage()),
                                "Correct it. Its keys are title, packages, groups, data-checks, tolerated, passing, transient, units and preflight."));
            }
        }
    }

    private void checkPreflight(String description, StackFile.Preflight check) {

        try {
            scripts.require(scripts.nameBeside(description, check.script()))
                    .files()
                    .values()
                    .forEach(text -> contents.budget().spend(text.length() / CHARACTERS_PER_UNIT));
        } catch (UnusableScriptException unusable) {
            contents.budget().spend(Limit.SCRIPT_BYTES.max() / CHARACTERS_PER_UNIT);
            violations.add(new Violation(
                    description,
                    Rule.UNUSABLE_SCRIPT,
                    "The pre-flight check '%s' cannot run. %s".formatted(check.name(), unusable.getMessage()),
                    "Add or correct the script, or remove the check from preflight."));
        }
    }

    private void checkLine(Located<?> where, String line) {
        ScriptNames.calledBy(line).filter(name -> !usable.contains(name)).ifPresent(name -> checkScript(where, name));
        // what is not deployed may be a file on the node, as in: cd /opt/app && scripts/stop.sh
        Programs.calledBy(ScriptNames.calledBy(line).isPresent() ? "true " + ScriptNames.arguments(line) : line)
                .stream()
                .filter(program -> program.startsWith(ScriptNames.FOLDER))
                .filter(program -> scripts.fileOf(program).isPresent())
                .forEach(program -> refuse(
                        where,
                        "The script '%s' is not the first word of the command, so it would not reach the node."
                                .formatted(program),
                        "Begin the command with it, and move the rest into the script."));
    }

    private void checkScript(Located<?> where, String name) {
        Script script;
        try {
            script = scripts.require(name);
        } catch (UnusableScriptException unusable) {
            contents.budget().spend(Limit.SCRIPT_BYTES.max() / CHARACTERS_PER_UNIT);
            refuse(where, String.valueOf(unusable.getMessage()), unusable.remedy());
            return;
        }
        usable.add(name);
        script.files().forEach((needed, text) -> {
            contents.budget().spend(text.length() / CHARACTERS_PER_UNIT);
            String file = scripts.fileOf(needed).orElseThrow();
            String other = takenFor.computeIfAbsent(file, any -> needed);
            if (!other.equals(needed)) {
                refuse(
                        where,
                        "The file '%s' came without its folder, and could be '%s' or '%s'."
                                .formatted(file, other, needed),
                        "Rename one of them, or upload them with their folders.");
            }
        });
    }

    private void refuse(Located<?> where, String problem, String remedy) {
        violations.add(where.violation(Rule.UNUSABLE_SCRIPT, problem, remedy));
    }
}
