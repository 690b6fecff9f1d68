package io.quiesce.runbooks.files;

import javax.xml.parsers.DocumentBuilderFactory;
import javax.xml.validation.Schema;
import org.camunda.bpm.model.bpmn.impl.BpmnModelConstants;
import org.camunda.bpm.model.bpmn.impl.BpmnParser;
import org.camunda.bpm.model.xml.instance.DomDocument;

/** The parser of Camunda's model API, with a {@link BpmnSchema} that is compiled once. */
final class DiagramParser extends BpmnParser {

    private static final Schema SCHEMA = BpmnSchema.compile(BpmnModelConstants.BPMN_20_SCHEMA_LOCATION);

    /** Keeps Camunda's protection against external entities, and replaces only the source of the schema. */
    @Override
    protected void configureFactory(DocumentBuilderFactory factory) {
        super.configureFactory(factory);
        factory.setAttribute("http://java.sun.com/xml/jaxp/properties/schemaSource", null);
        factory.setAttribute("http://java.sun.com/xml/jaxp/properties/schemaLanguage", null);
        factory.setValidating(false);
        factory.setSchema(SCHEMA);
    }

    @Override
    protected Schema createSchema(String location, ClassLoader loader) {
        return SCHEMA;
    }

    @Override
    public void validateModel(DomDocument document) {
        // the document was validated against the same schema while it was parsed
    }
}
