package io.quiesce.record.transcript;

import org.apache.commons.codec.digest.DigestUtils;

/**
 * Where a command comes from: which run, which work item in it, which step of the diagram, and who started it.
 *
 * @param runId the run's root process instance id
 * @param workId identifies one execution of the step; it stays the same when it is repeated after a crash
 * @param step the id of the step in the diagram
 * @param person who started the run
 */
public record Origin(String runId, String workId, String step, String person) {

    /** Returns the prefix of all command ids of a run. No other run has the same prefix. */
    public static String runPrefix(String runId) {
        return DigestUtils.sha256Hex(runId).substring(0, 10) + ".";
    }

    /** Returns the full id of a change's job on a node. An id that is already full is returned unchanged. */
    public String jobId(String node, String id) {
        return id.startsWith(runPrefix(runId)) ? id : prefix(node) + id;
    }

    /** Returns the prefix of all command ids of this work item on a node. */
    String prefix(String node) {
        return runPrefix(runId) + DigestUtils.sha256Hex(workId).substring(0, 8) + "." + node + ".";
    }
}
