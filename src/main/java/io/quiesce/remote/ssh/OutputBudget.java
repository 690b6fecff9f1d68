package io.quiesce.remote.ssh;

/**
 * The memory budget that all long command outputs share. Thread-safe.
 *
 * <p>One output may be long, because a list of volumes grows with the cluster. The budget keeps many such outputs, or
 * hosts that print endlessly, from filling the heap.
 */
final class OutputBudget {

    private final long bytesOfOneAnswer;
    private long freeBytes;

    OutputBudget(long bytes) {
        this.bytesOfOneAnswer = bytes / 4;
        this.freeBytes = bytes;
    }

    /** An eighth of the heap: 64 MiB of the 512 MiB with which Quiesce usually runs. */
    static OutputBudget ofTheHeap() {
        return new OutputBudget(Runtime.getRuntime().maxMemory() / 8);
    }

    /**
     * One output may use only a quarter of the budget, because Quiesce needs up to seven times as much memory to decode
     * it to text. Most of that memory lies in large arrays, which the garbage collector cannot move.
     */
    long bytesOfOneAnswer() {
        return bytesOfOneAnswer;
    }

    /** Reserves up to {@code bytes} and returns the number granted. */
    synchronized int take(int bytes) {
        int taken = (int) Math.min(bytes, freeBytes);
        freeBytes -= taken;
        return taken;
    }

    synchronized void giveBack(long bytes) {
        freeBytes += bytes;
    }
}
