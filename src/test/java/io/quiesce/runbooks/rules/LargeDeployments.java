package io.quiesce.runbooks.rules;

import static io.quiesce.runbooks.folder.Xml.CATCH_ALL;
import static io.quiesce.runbooks.folder.Xml.box;
import static io.quiesce.runbooks.folder.Xml.call;
import static io.quiesce.runbooks.folder.Xml.flowIf;
import static io.quiesce.runbooks.folder.Xml.flows;
import static io.quiesce.runbooks.folder.Xml.in;
import static io.quiesce.runbooks.folder.Xml.repeat;
import static io.quiesce.runbooks.folder.Xml.row;
import static io.quiesce.runbooks.folder.Xml.runbook;

import io.quiesce.runbooks.folder.Xml;
import java.util.Map;

/** Deployments that are large in one respect each, and otherwise keep every rule. */
public final class LargeDeployments {

    private LargeDeployments() {}

    public static Map<String, String> steps(int count) {
        return runbook(CATCH_ALL
                + row(count, i -> Xml.step("T" + i, "runCommand", "nodes", "all", "command", "uptime", "acts", "no")));
    }

    /** Calls of the shipped phase that runs one command, as a rolling reboot is drawn. */
    public static Map<String, String> commandCalls(int count) {
        String mappings = in("nodes", "all") + in("command", "systemctl restart ledger");
        return Xml.withShipped(runbook(Xml.handler("Abandoned", "<escalationEventDefinition/>")
                + row(count, i -> call("T" + i, "run-command", mappings + outcomeAs("outcome" + i)))));
    }

    private static String outcomeAs(String variable) {
        return "<camunda:out source='outcome' target='%s'/>".formatted(variable);
    }

    public static Map<String, String> nested(int depth) {
        return runbook(flows("Lease", "P0", "End") + boxes(0, depth));
    }

    private static String boxes(int from, int to) {
        StringBuilder text = new StringBuilder("<intermediateThrowEvent id='P%d'/>".formatted(to));
        for (int i = to - 1; i >= from; i--) {
            String[] around = box("P" + i, flows("P" + i + "_Start", "P" + (i + 1), "P" + i + "_End") + "|")
                    .split("\\|");
            text.insert(0, around[0]).append(around[1]);
        }
        return text.toString();
    }

    /** Optional tasks in a row. With {@code readAgain}, a last gateway reads all variables, so no two paths merge. */
    public static Map<String, String> gateways(int count, boolean readAgain) {
        String choices = repeat(
                count,
                i -> "<exclusiveGateway id='G%1$d' default='G%1$d-G%2$d'/><intermediateThrowEvent id='T%1$d'/>"
                                .formatted(i, i + 1)
                        + flows("G" + i, "G" + (i + 1))
                        + flowIf("G" + i, "T" + i, "${v%d}".formatted(i))
                        + flows("T" + i, "G" + (i + 1)));
        String last = "G" + count;
        String end = readAgain
                ? flowIf(last, "End", "${true%s}".formatted(repeat(count, i -> " || v" + i)))
                : flows(last, "End");
        Map<String, String> files =
                runbook(flows("Lease", "G0") + choices + "<exclusiveGateway id='%s'/>".formatted(last) + end);
        files.put("start.form", Xml.startForm(repeat(count, ", {'type': 'checkbox', 'key': 'v%d'}"::formatted)));
        return files;
    }

    /** A chain of phases, each of which calls the next one {@code calls} times from within nested sub-processes. */
    public static Map<String, String> phases(int count, int calls, int depth) {
        Map<String, String> files = runbook(row(1, i -> call("T0", "phase0", "")));
        for (int phase = 0; phase < count; phase++) {
            String next = "phase" + (phase + 1);
            String body = phase == count - 1 ? flows("Lease", "End") : row(calls, i -> call("T" + i, next, ""));
            String inner = box("Box", body.replace("Lease", "Box_Start").replace("'End'", "'Box_End'"));
            files.put(
                    "phase" + phase + ".bpmn",
                    Xml.phase(
                            "phase" + phase,
                            "<startEvent id='Start'/><endEvent id='End'/>"
                                    + flows("Start", "P0", "End")
                                    + boxes(0, depth)
                                            .replace("<intermediateThrowEvent id='P%d'/>".formatted(depth), inner)
                                            .replace("'P%d'".formatted(depth), "'Box'")));
        }
        return files;
    }

    public static Map<String, String> notes(int kilobytes) {
        String note = "<textAnnotation id='A%d'><text>" + "note ".repeat(190) + "</text></textAnnotation>";
        return runbook(flows("Lease", "End") + repeat(kilobytes, note::formatted));
    }

    public static Map<String, String> fields(int count) {
        return withStartForm(repeat(
                count,
                ", {'type': 'textfield', 'id': 'f%1$d', 'key': 'k%1$d', 'validate': {'maxLength': 20}}"::formatted));
    }

    public static Map<String, String> groups(int depth) {
        return withStartForm(", " + "{'type': 'group', 'components': [".repeat(depth) + "]}".repeat(depth));
    }

    public static Map<String, String> withStartForm(String components) {
        Map<String, String> files = runbook(flows("Lease", "End"));
        files.put("start.form", Xml.startForm(components));
        return files;
    }

    public static Map<String, String> files(int count) {
        Map<String, String> files = runbook(flows("Lease", "End"));
        for (int i = 0; i < count; i++) {
            files.put("note" + i + ".txt", "a note");
        }
        return files;
    }

    public static Map<String, String> condition(String text) {
        return runbook("<exclusiveGateway id='G'/>" + flows("Lease", "G") + flowIf("G", "End", text));
    }
}
