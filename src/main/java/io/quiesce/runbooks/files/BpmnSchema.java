package io.quiesce.runbooks.files;

import java.net.URL;
import java.util.Objects;
import javax.xml.XMLConstants;
import javax.xml.validation.Schema;
import javax.xml.validation.SchemaFactory;
import org.xml.sax.SAXException;

/**
 * Compiles one of Camunda's copies of the BPMN schema. Camunda's own parsers do that for every file, and it takes longer
 * than parsing the file. A compiled schema is thread-safe, and ignores the schema locations that a file names.
 */
public final class BpmnSchema {

    private BpmnSchema() {}

    /** @param resource the schema's name on the class path */
    public static Schema compile(String resource) {
        URL location = Objects.requireNonNull(BpmnSchema.class.getClassLoader().getResource(resource), resource);
        try {
            return SchemaFactory.newInstance(XMLConstants.W3C_XML_SCHEMA_NS_URI).newSchema(location);
        } catch (SAXException e) {
            throw new IllegalStateException("cannot compile the schema " + location, e);
        }
    }
}
