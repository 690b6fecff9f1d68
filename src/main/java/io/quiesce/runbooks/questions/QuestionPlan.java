package io.quiesce.runbooks.questions;

import com.fasterxml.jackson.databind.JsonNode;

/**
 * The plan that an approval is about, read from the database.
 *
 * @param view the plan; its field {@code cut} names the lists of which it holds only the first rows
 * @param whole the path of the page with the whole plan; with {@code .json} appended, that of its JSON
 * @param repeatedByForm whether the task has the shipped form, which shows this plan and nothing else
 * @param starts when the plan starts once it is approved: {@code now}, or {@code at} and a time
 */
public record QuestionPlan(JsonNode view, String whole, boolean repeatedByForm, String starts) {}
