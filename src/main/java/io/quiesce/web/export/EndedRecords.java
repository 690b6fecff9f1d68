package io.quiesce.web.export;

import io.quiesce.record.seal.RecordsToSeal;
import io.quiesce.web.history.RunList;
import java.io.IOException;
import java.io.Writer;
import java.util.List;
import org.springframework.stereotype.Component;

/** Supplies the records of ended runs for sealing, as the JSON that users download, without the children of a series. */
@Component
record EndedRecords(RunList runs, RunExportReader reader, RunExportWriter writer) implements RecordsToSeal {

    @Override
    public List<String> pending(int max) {
        return runs.unsealed(max);
    }

    @Override
    public void write(String runId, Writer out) throws IOException {
        writer.writeJson(reader.read(runId).orElseThrow(() -> runs.unknown(runId)), out);
    }
}
