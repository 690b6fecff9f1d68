package io.quiesce.core.basics;

import java.util.concurrent.ThreadFactory;

/** Makes threads that do not keep the JVM alive. */
public final class DaemonThreads {

    private DaemonThreads() {}

    /** The threads are called {@code name-1}, {@code name-2} and so on. */
    public static ThreadFactory named(String name) {
        return Thread.ofPlatform().daemon().name(name + "-", 1).factory();
    }
}
