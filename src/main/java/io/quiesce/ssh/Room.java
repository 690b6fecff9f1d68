package io.quiesce.ssh;

/**
 * Memory that all long answers share. Thread-safe.
 *
 * <p>A list of volumes grows with the cluster, so one answer may be long. Many at once, or hosts that print without end,
 * must not fill the heap.
 */
final class Room {

    private final long bytesOfOneAnswer;
    private long freeBytes;

    Room(long bytes) {
        this.bytesOfOneAnswer = bytes / 4;
        this.freeBytes = bytes;
    }

    /** An eighth of the heap: 64 MiB of the 512 MiB with which Quiesce usually runs. */
    static Room ofTheHeap() {
        return new Room(Runtime.getRuntime().maxMemory() / 8);
    }

    /**
     * One answer may take a quarter of the room. While its bytes become text it needs up to seven times their length, most
     * of that in large arrays that the garbage collector cannot move.
     */
    long bytesOfOneAnswer() {
        return bytesOfOneAnswer;
    }

    /** Takes so many bytes, or what is left. */
    synchronized int take(int bytes) {
        int taken = (int) Math.min(bytes, freeBytes);
        freeBytes -= taken;
        return taken;
    }

    synchronized void giveBack(long bytes) {
        freeBytes += bytes;
    }
}
