/**
 * Kills an engine from inside, by SIGKILL, at exactly the instant that a test asks for. A kill from outside cannot
 * choose the instant.
 *
 * <p>{@code CrashHook} wraps each step, each delegate and the {@code wire} bean. {@code Reaper} ends the process there,
 * for example when a command was sent and its answer is not yet stored.
 *
 * <p>The tests put this package into a jar of its own, beside the packaged application. So it may use the application
 * and its libraries, but no other test class.
 */
@org.jspecify.annotations.NullMarked
package io.quiesce.crash.hook;
