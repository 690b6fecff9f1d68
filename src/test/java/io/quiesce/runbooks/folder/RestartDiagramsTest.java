package io.quiesce.runbooks.folder;

import static org.assertj.core.api.Assertions.assertThat;

import io.quiesce.support.Generated;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.util.StringUtils;

/** Generates the rolling restart of each stack from its rolling reboot, so that both always have the same guards. */
class RestartDiagramsTest {

    /** Each text and its replacement, in this order. */
    private static final List<String> WORDS = List.of(
            "-reboot-host", "-service-restart",
            "-rolling-reboot", "-rolling-restart",
            "reboot one host", "restart services of one host",
            "rolling reboot\" isExecutable", "rolling restart of services\" isExecutable",
            "Reboot {{node}}", "Restart the services of {{node}}",
            "Reboot {{cluster}}", "Restart the services of {{cluster}}",
            "Stops the applications on one host, patches it if asked, reboots it, and",
                    "Stops the applications on one host, and",
            ", patches it if asked, reboots it,", ", restarts its services,",
            ", reboots it,", ", restarts its services,",
            ", and patches them first if asked", "",
            ", also if no reboot was needed", "",
            "Reboots all", "Restarts the services of all",
            "Reboots the hosts", "Restarts the services on the hosts",
            "The host to reboot", "The host whose services restart",
            "The host is rebooted although it", "The services are restarted although the host",
            "is stopped by the reboot", "is stopped with its services",
            "name=\"Reboot host\"", "name=\"Restart services\"",
            "Patched without a reboot?", "Restart unproved?",
            "Host is patched, and needed no reboot", "Host is in service, but its restart is not proved",
            "onlyPatched", "restartUnproved",
            "PatchedWithoutReboot", "RestartUnproved");

    /** The hooks and an argument of a script keep their names. */
    private static final Pattern REBOOT = Pattern.compile("(?<!--)([Rr])eboot(?!\\.(before|after))");

    @ParameterizedTest
    @ValueSource(strings = {"hosts", "ceph", "stack/STACK"})
    void theRestartIsTheRebootWithoutTheReboot(String stack) throws IOException {
        generate("processes/%s-reboot-host.bpmn", stack, xml -> ofOneHost(new DiagramCutter(xml), stack));
        generate("processes/%s-rolling-reboot.bpmn", stack, UnaryOperator.identity());
        generate("forms/%s-reboot-host-start.form", stack, RestartDiagramsTest::withoutPatchFields);
        generate("forms/%s-rolling-reboot-start.form", stack, RestartDiagramsTest::withoutPatchFields);
    }

    private static void generate(String name, String stack, UnaryOperator<String> edit) throws IOException {
        String source = name.formatted(stack);
        String text = reworded(edit.apply(Files.readString(Path.of(source))));

        assertThat(text.replace("repeatAfterPatch", "")).doesNotContainIgnoringCase("patch");
        Generated.assertCurrent(Path.of(reworded(source)), text);
    }

    private static String reworded(String original) {
        String text = original;
        for (int at = 0; at < WORDS.size(); at += 2) {
            text = text.replace(WORDS.get(at), WORDS.get(at + 1));
        }
        return REBOOT.matcher(text).replaceAll("$1estart");
    }

    private static String withoutPatchFields(String form) {
        return form.replaceAll("(?s)    \\{\n(?:(?!\n    }).)*?\"key\": \"(patch|onlyIfNeeded)\".*?\n    },\n", "");
    }

    private static String ofOneHost(DiagramCutter drawing, String stack) {
        drawing.drop("Boundary_DownloadAbandoned");
        drawing.bypass("Gateway_AbandonedJoin", 0);
        drawing.bypass("Call_Download", 150);
        drawing.drop("End_NoRebootNeeded");
        drawing.bypass("Gateway_RebootDue", 120);
        drawing.replace("Task_AskIfRebootIsDue", step("NoteUnits", "Note running units"));
        drawing.insertBefore("Gateway_Rebooted", step("ProveRestart", "Check that units have restarted"));
        drawing.edit("End_PatchedWithoutReboot", end -> end.replace("\"good\"", "\"bad\""));
        switch (stack) {
            case "hosts" -> {
                drawing.drop("Boundary_NotSparedAtReboot");
                drawing.bypass("Gateway_DrainedJoin", 100);
                drawing.bypass("Call_Reboot", 150);
            }
            case "ceph" ->
                drawing.replace(
                        "Call_Reboot",
                        stop(drawing.element("Call_StartDaemons"), "Stop manager and monitor")
                                .with("command", "scripts/ceph/stop-daemons.py mgr mon")
                                .with("within", "PT15M")
                                .with("onFailure", "ask")
                                .with("leaves", "Ceph daemons are stopped")
                                .xml());
            default -> {
                String model = drawing.element("Call_Return");
                drawing.replace(
                        "Call_Reboot",
                        stop(model, "Stop services")
                                .with("command", "scripts/STACK/stop {{each}}")
                                .with("leaves", "its services are stopped")
                                .with("repairedBy", "STACK-start-host")
                                .xml());
                drawing.insertBefore(
                        "Gateway_DrainedJoin",
                        Call.like(model, "Start", "Start services")
                                .with("command", "scripts/STACK/start {{each}}")
                                .with("clears", "its services are stopped")
                                .xml());
            }
        }
        return drawing.xml().replace("NotSparedAtReboot", "NotSparedAtStop");
    }

    private static String step(String type, String name) {
        return """

                    <bpmn:serviceTask id="Task_%1$s" name="%2$s" camunda:modelerTemplate="io.quiesce.steps.%3$s" \
                camunda:modelerTemplateVersion="1" camunda:asyncBefore="true" camunda:delegateExpression="${%3$s}">
                    </bpmn:serviceTask>""".formatted(type, name, StringUtils.uncapitalize(type));
    }

    private static Call stop(String model, String name) {
        String xml = Call.like(model, "Stop", name)
                .with("disrupts", "node")
                .with("clears", "")
                .xml()
                // applying the template again would drop the property
                .replaceAll(" camunda:modelerTemplate(Version)?=\"[^\"]*\"", "");
        return new Call(xml.replaceFirst(
                "( *)</camunda:properties>", "$1  <camunda:property name=\"stopsServices\" value=\"true\" />\n$0"));
    }

    /** A call of the phase that runs a command. */
    private record Call(String xml) {

        static Call like(String model, String verb, String name) {
            return new Call(model.replaceFirst(
                                    "id=\"\\w+\" name=\"[^\"]+\"", "id=\"Call_%s\" name=\"%s\"".formatted(verb, name))
                            .replaceAll("\n *<bpmn:(incoming|outgoing|documentation)>.*", "")
                            .replaceFirst("\\w+Outcome", StringUtils.uncapitalize(verb) + "Outcome"))
                    .with("atOnce", "all")
                    .with("stage", verb);
        }

        Call with(String field, String value) {
            return new Call(xml.replaceFirst("[^\"]*(?=\" target=\"%s\")".formatted(field), value)
                    .replaceFirst("(?<=name=\"%s\" value=\")[^\"]*".formatted(field), value));
        }
    }
}
