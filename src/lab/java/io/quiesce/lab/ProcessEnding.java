package io.quiesce.lab;

import java.util.Optional;

/**
 * How a process ended.
 *
 * @param code the exit code, or 128 plus the number of the signal that killed the process
 * @param signal the name of that signal, without SIG; empty if the process exited
 */
record ProcessEnding(int code, Optional<String> signal) {}
