package io.quiesce.vxvm;

/**
 * One row of {@code vxtask list}.
 *
 * @param type such as {@code RDWRBACK} or {@code ATCOPY}
 * @param percent how much is done, 0 to 100
 * @param object the text after the progress column, which names the task's target
 */
public record RecoveryTask(String id, String type, boolean paused, double percent, String object) {

    String description() {
        String progress = "%s %.0f%%%s".formatted(type, percent, paused ? ", paused" : "");
        return object.isBlank() ? progress : progress + " (" + object + ")";
    }
}
