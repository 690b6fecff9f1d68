package io.quiesce.record.results;

import io.quiesce.record.audit.AuditEvent;
import io.quiesce.record.audit.AuditKind;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;

/** Turns a result into audit events, so that its evidence outlives the run. Pure. */
final class ResultEvents {

    private ResultEvents() {}

    /** Returns an event for each row, and then one for the summary. The problems come last, and so top the page. */
    static List<AuditEvent> toAuditEvents(StepResult result, String person) {
        ResultSummary header = result.header();
        List<AuditEvent> events = new ArrayList<>();
        events.add(event(AuditKind.STEP_RESULT, person, header.title() + ": " + header.summary(), header)
                .with("ok", header.okCount() == header.rowCount())
                .with("rowCount", header.rowCount())
                .with("okCount", header.okCount()));
        for (ResultRow row : result.rows()) {
            AuditEvent event = event(AuditKind.STEP_EVIDENCE, person, row.text(), header)
                    .withNode(row.node())
                    .with("ok", row.ok())
                    .with("object", row.key());
            for (ResultColumn column : result.columns()) {
                event = event.with(column.key(), row.cell(column.key()));
            }
            events.add(event);
        }
        Collections.reverse(events);
        return events;
    }

    private static AuditEvent event(AuditKind kind, String person, String text, ResultSummary header) {
        return AuditEvent.of(kind, person, text)
                .with("result", header.no())
                .with("resultKind", header.kind())
                .with("title", header.title())
                .with("step", header.step());
    }
}
