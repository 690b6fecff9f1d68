package io.quiesce.web.export;

import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.SerializableString;
import com.fasterxml.jackson.core.io.CharacterEscapes;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.quiesce.core.facts.TimeFormat;
import java.io.IOException;
import java.io.Writer;
import java.util.Locale;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;
import org.thymeleaf.ITemplateEngine;
import org.thymeleaf.context.Context;

/** Writes a run's record as JSON, or as a page that embeds the JSON and needs no server. Thread-safe. */
@Component
public final class RunExportWriter {

    private final ITemplateEngine templates;
    private final ObjectMapper json;

    RunExportWriter(ITemplateEngine templates, ObjectMapper json) {
        this.templates = templates;
        this.json = json;
    }

    public void writeJson(RunExport record, Writer out) throws IOException {
        // never close the generator: that would make a truncated file look complete
        json.writeValue(json.createGenerator(out).useDefaultPrettyPrinter(), record);
        out.flush();
    }

    public void writePage(RunExport record, Writer out) throws IOException {
        // a placeholder for the record, which is too large to render with the page in memory
        String place = UUID.randomUUID().toString();
        Context values = new Context(Locale.ROOT);
        values.setVariable("run", record.run().run());
        values.setVariable("answer", record.run().answer());
        values.setVariable("partOf", record.run().partOf());
        values.setVariable("record", record);
        values.setVariable("parts", InlinedAssets.runPage());
        values.setVariable("place", place);
        values.setVariable("zone", TimeFormat.zone().getId());
        String page = templates.process("run-file", values);
        int before = page.indexOf(place);
        out.write(page, 0, before);
        JsonGenerator generator = json.createGenerator(out)
                .disable(JsonGenerator.Feature.AUTO_CLOSE_TARGET)
                .setCharacterEscapes(new NoMarkup());
        json.writeValue(generator, record);
        out.write(page.substring(before + place.length()));
        out.flush();
    }

    /** Escapes markup, so that a host's output cannot close the HTML element that holds the record. */
    private static final class NoMarkup extends CharacterEscapes {

        private static final long serialVersionUID = 1L;

        @Override
        public int[] getEscapeCodesForAscii() {
            int[] codes = standardAsciiEscapesForJSON();
            codes['<'] = ESCAPE_STANDARD;
            codes['>'] = ESCAPE_STANDARD;
            codes['&'] = ESCAPE_STANDARD;
            return codes;
        }

        @Override
        public @Nullable SerializableString getEscapeSequence(int character) {
            return null;
        }
    }
}
