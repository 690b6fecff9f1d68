package io.quiesce.runbooks.sandbox;

import io.quiesce.runbooks.files.BpmnSchema;
import javax.xml.parsers.SAXParser;
import javax.xml.parsers.SAXParserFactory;
import javax.xml.validation.Schema;
import org.camunda.bpm.engine.impl.bpmn.parser.BpmnParser;
import org.camunda.bpm.engine.impl.util.xml.Parse;
import org.camunda.bpm.engine.impl.util.xml.Parser;
import org.jspecify.annotations.Nullable;

/** The engine's source of XML parsers, with a {@link BpmnSchema} that is compiled once. */
final class CompiledSchemaParser extends Parser {

    private static final Schema SCHEMA = BpmnSchema.compile(BpmnParser.BPMN_20_SCHEMA_LOCATION);

    /** A factory builds a whole parser to check each feature that is set, and it is not thread-safe. */
    private static final ThreadLocal<@Nullable SAXParserFactory> FACTORY = new ThreadLocal<>();

    private final Parser original;

    CompiledSchemaParser(Parser original) {
        this.original = original;
    }

    @Override
    public Parse createParse() {
        return original.createParse();
    }

    @Override
    protected SAXParser getSaxParser() throws Exception {
        SAXParserFactory factory = FACTORY.get();
        if (factory == null) {
            factory = SAXParserFactory.newDefaultInstance();
            factory.setNamespaceAware(true);
            factory.setFeature(NAMESPACE_PREFIXES, true);
            factory.setSchema(SCHEMA);
            setXxeProcessing(factory);
            FACTORY.set(factory);
        }
        return factory.newSAXParser();
    }
}
