package io.quiesce.automation.metrics;

import java.time.Instant;

/**
 * The open questions that one group may answer.
 *
 * @param oldest when the oldest question was asked
 */
record QuestionCount(String group, long number, Instant oldest) {}
