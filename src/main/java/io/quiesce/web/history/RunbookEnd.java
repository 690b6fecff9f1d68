package io.quiesce.web.history;

import java.util.Optional;

/**
 * An end event of the whole run.
 *
 * @param tone the status of a run that ends here, if the diagram gives one
 * @param next the key of the follow-up runbook, if the diagram names one
 * @param nextName the label to show instead of that runbook's name, if the diagram gives one
 * @param also the key of a second runbook, which a person may want first
 */
public record RunbookEnd(
        String id,
        String name,
        Optional<Tone> tone,
        Optional<String> next,
        Optional<String> nextName,
        Optional<String> also) {}
