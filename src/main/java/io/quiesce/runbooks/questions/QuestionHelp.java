package io.quiesce.runbooks.questions;

import static java.util.Map.entry;

import io.quiesce.record.transcript.Question;
import java.util.Map;

/** Finds the section of the manual that explains a question. Pure. */
public final class QuestionHelp {

    /** By the id of the form, or of the task where it has the general form. */
    private static final Map<String, String> SECTIONS = Map.ofEntries(
            entry("decide-busy-mounts", "decide-on-busy-mounts"),
            entry("decide-unformed-cluster", "decide-on-cluster-that-does-not-form"),
            entry("decide-long-drain", "decide-on-long-drain-shared-volumes"),
            entry("decide-long-flush", "decide-on-long-flush"),
            entry("decide-long-move", "decide-on-slow-service-group"),
            entry("decide-long-recovery", "decide-on-long-recovery"),
            entry("decide-long-vm-drain", "decide-on-long-drain-virtual-machines"),
            entry("decide-put-back", "decide-on-putting-back"),
            entry("resume-series", "resume-series"),
            entry("switch-on-by-hand", "switch-on-by-hand"),
            entry("Task_DecideUnrecorded", "decide-on-changes-without-record"));

    private QuestionHelp() {}

    /** Returns the path of the section on this server. */
    public static String path(Question question, String formId, String taskId) {
        String ofType = switch (question) {
            case APPROVE_PLAN, CONFIRM_FORCE, RESOLVE_FAILURE, RESOLVE_SERVICES, REVIEW_DIFFERENCES -> question.value();
            case DECIDE_RABBITMQ -> "decide-about-rabbitmq";
            case LONG_WAIT -> "decide-on-long-wait";
            case CUSTOM -> "custom-questions";
        };
        return "/manual/questions#" + SECTIONS.getOrDefault(formId, SECTIONS.getOrDefault(taskId, ofType));
    }
}
