package io.quiesce.runbooks.rules;

import java.util.List;
import java.util.stream.Stream;

/** A choice at a user task, with the flows that gateways have chosen since. */
record GivenAnswer(String process, String task, String choice, List<String> flows) {

    GivenAnswer along(String flow) {
        List<String> longer = Stream.concat(flows.stream(), Stream.of(flow)).toList();
        return new GivenAnswer(process, task, choice, longer);
    }
}
