package io.quiesce.core.facts;

import java.util.List;

/** The code of a finding that a test makes up. */
public enum SampleCode implements FindingCode {
    TEXT;

    @Override
    public String prefix() {
        return "sample";
    }

    @Override
    public FindingTemplate template() {
        return new FindingTemplate("{text}", List.of("text"));
    }
}
