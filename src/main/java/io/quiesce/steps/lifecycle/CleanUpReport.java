package io.quiesce.steps.lifecycle;

import io.quiesce.core.command.Reading;
import io.quiesce.steps.support.StackRemains;
import java.util.ArrayList;
import java.util.List;

/**
 * Collects the results of a clean-up and puts them into sentences. Not thread-safe.
 *
 * @param done one sentence for each thing that is clean
 * @param left one sentence for each thing that is not known to be clean
 * @param unknown nodes where a job may still be running: it is not known to have ended or been stopped
 * @param goingOff nodes that were recently asked to shut down and are not off yet
 */
record CleanUpReport(List<String> done, List<String> left, List<String> unknown, List<String> goingOff) {

    CleanUpReport() {
        this(new ArrayList<>(), new ArrayList<>(), new ArrayList<>(), new ArrayList<>());
    }

    void add(StackRemains remains) {
        done.addAll(remains.done());
        left.addAll(remains.left());
    }

    void add(ProcessStop stop, ProcessStop.ProcessVerdict verdict) {
        switch (verdict) {
            case NOT_IN_INVENTORY -> addUnasked(stop);
            case PROVED_OFF -> done.add(stop.node() + ": is off, so nothing runs there");
            case OFF_AS_ASKED -> done.add(stop.node() + ": shut down, as this run requested");
            case GOING_OFF -> goingOff.add(stop.node());
            case ALL_ENDED -> done.add(stop.node() + ": 0 processes left");
            case MAY_REMAIN -> addLeft(stop, remainder(stop));
        }
    }

    private void addUnasked(ProcessStop stop) {
        String why = "was not checked, because it is no longer in the inventory";
        if (stop.hasOpenJob()) {
            addLeft(stop, why + "; a command of this run may still be running there");
        } else {
            done.add(stop.node() + ": " + why + "; no command of this run was running there");
        }
    }

    private void addLeft(ProcessStop stop, String text) {
        left.add(stop.node() + ": " + text);
        if (stop.hasOpenJob()) {
            unknown.add(stop.node());
        }
    }

    private static String remainder(ProcessStop stop) {
        return stop.processCount()
                .map(count -> count + " processes left")
                .orElseGet(() -> "could not be checked for running commands: " + Reading.endingText(stop.result()));
    }
}
