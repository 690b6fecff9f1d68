package io.quiesce.runbooks;

import java.util.Collection;

/** The person who reads or answers a question. */
record Respondent(String name, Collection<String> groups) {}
