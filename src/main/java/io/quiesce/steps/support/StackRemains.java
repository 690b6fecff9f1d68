package io.quiesce.steps.support;

import java.util.List;

/**
 * The result of the clean-up of one stack.
 *
 * @param done one sentence for each thing that is clean
 * @param left one sentence for each thing that is not known to be clean
 */
public record StackRemains(List<String> done, List<String> left) {}
