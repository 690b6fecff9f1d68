package io.quiesce.runbooks.files;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import java.io.IOException;
import java.io.StringReader;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import javax.xml.stream.XMLInputFactory;
import javax.xml.stream.XMLStreamConstants;
import javax.xml.stream.XMLStreamException;
import javax.xml.stream.XMLStreamReader;

/**
 * Measures files against each {@link Limit} before anything builds a tree of them. It streams, and stops at the first
 * excess. A malformed file is measured up to its fault, which is as far as any parser gets. Not thread-safe.
 */
public final class SizeCheck {

    /** A watched folder holds the files of several deployments. */
    private static final int DEPLOYMENTS_PER_FOLDER = 3;

    private static final JsonFactory JSON = new JsonFactory();
    private static final Set<String> FLOW_NODES = Set.of("task", "callActivity", "transaction");
    private static final List<String> FLOW_NODE_ENDINGS = List.of("Task", "Event", "Gateway", "ubProcess");

    private static final Pattern TOKEN = Pattern.compile("\\p{L}[\\p{L}\\d_]*+|\\d++|\\S");

    /** An option of a select, as it is written for each node of the inventory. A parser does not recurse along a list. */
    private static final Pattern OPTION =
            Pattern.compile("\\{\"label\": \"[\\w.-]++\", \"value\": \"[\\w.-]++\"}(?:, |(?=]))");

    private final String whole;
    private final int deployments;
    private final Map<Limit, Long> totals = new EnumMap<>(Limit.class);
    private String file = "";

    private SizeCheck(String whole, int deployments) {
        this.whole = whole;
        this.deployments = deployments;
    }

    public static SizeCheck ofDeployment() {
        return new SizeCheck("deployment", 1);
    }

    public static SizeCheck ofFolder() {
        return new SizeCheck("folder", DEPLOYMENTS_PER_FOLDER);
    }

    /**
     * Counts a file by its size alone, so that one that is too large need not be read.
     *
     * @throws LimitExceededException if the file, or all files so far, go beyond a limit
     */
    public void addSize(String name, FileKind kind, long bytes) {
        file = name;
        if (kind != FileKind.OTHER) {
            count(Limit.FILE_BYTES, bytes);
        }
        count(Limit.FILES, 1);
        addBytes(name, bytes);
    }

    /**
     * Counts the bytes of a file that is counted already.
     *
     * @throws LimitExceededException if all files so far go beyond the limit
     */
    public void addBytes(String name, long bytes) {
        file = name;
        count(Limit.BYTES, bytes);
    }

    /**
     * Counts what a diagram or a form holds.
     *
     * @throws LimitExceededException if the file, or all files so far, go beyond a limit
     */
    public void addContent(String name, String text) {
        file = name;
        FileKind kind = FileKind.of(name, text);
        try {
            if (kind == FileKind.DIAGRAM) {
                count(Limit.FILE_BYTES, text.length());
                countDiagram(text);
            } else if (kind == FileKind.FORM) {
                countForm(text);
            }
        } catch (XMLStreamException | IOException malformed) {
            // the rule unreadable-file reports it, with the real parser's message
        }
    }

    /**
     * Adds what another check has counted of one file.
     *
     * @throws LimitExceededException if all files so far go beyond a limit
     */
    public void add(SizeCheck counted) {
        file = counted.file;
        counted.totals.forEach(this::count);
    }

    private void countDiagram(String text) throws XMLStreamException {
        // before the factory is made, because DiagramText sets its limits
        StringReader diagram = new StringReader(DiagramText.forParser(text));
        XMLInputFactory parsers = XMLInputFactory.newDefaultFactory();
        parsers.setProperty(XMLInputFactory.SUPPORT_DTD, false);
        XMLStreamReader xml = parsers.createXMLStreamReader(diagram);
        StringBuilder content = new StringBuilder();
        int depth = 0;
        while (xml.hasNext()) {
            switch (xml.next()) {
                case XMLStreamConstants.START_ELEMENT -> {
                    count(Limit.XML_DEPTH, ++depth);
                    countElement(xml);
                }
                case XMLStreamConstants.END_ELEMENT -> {
                    depth--;
                    // the text of an annotation is never evaluated
                    countDiagramText(
                            xml.getLocalName().equals("text")
                                    ? ""
                                    : content.toString().strip());
                    content.setLength(0);
                }
                case XMLStreamConstants.CHARACTERS -> content.append(xml.getText());
                default -> count(Limit.XML_NODES, 1);
            }
        }
    }

    private void countElement(XMLStreamReader xml) {
        count(Limit.XML_NODES, 1L + xml.getAttributeCount() + xml.getNamespaceCount());
        if (xml.getLocalName().equals("process")) {
            count(Limit.PROCESSES, 1);
        } else if (isFlowNode(xml.getLocalName())) {
            count(Limit.FLOW_NODES, 1);
        }
        for (int i = 0; i < xml.getAttributeCount(); i++) {
            countDiagramText(xml.getAttributeValue(i));
        }
    }

    private static boolean isFlowNode(String element) {
        for (String ending : FLOW_NODE_ENDINGS) {
            if (element.endsWith(ending)) {
                return true;
            }
        }
        return FLOW_NODES.contains(element);
    }

    private void countDiagramText(String text) {
        if (text.contains("${") || text.contains("#{")) {
            countExpression(text, text);
        }
    }

    private void countForm(String text) throws IOException {
        try (JsonParser json = JSON.createParser(text)) {
            for (JsonToken token = json.nextToken(); token != null; token = json.nextToken()) {
                count(Limit.JSON_DEPTH, json.getParsingContext().getNestingDepth());
                count(Limit.JSON_VALUES, token.isStructStart() || token.isScalarValue() ? 1 : 0);
                if (token == JsonToken.VALUE_STRING && json.getText().startsWith("=")) {
                    countExpression(
                            json.getText(), OPTION.matcher(json.getText()).replaceAll(""));
                }
            }
        }
    }

    /** @param recursive the parts of the text in which a parser may recurse */
    private void countExpression(String text, String recursive) {
        count(Limit.EXPRESSION_CHARACTERS, text.length());
        // the parsers and the evaluation recurse at each operator and each bracket
        count(Limit.EXPRESSION_TOKENS, TOKEN.matcher(recursive).results().count());
        count(Limit.EXPRESSION_DEPTH, bracketDepth(text));
    }

    /** Returns how deeply the brackets of any kind are nested in a text. */
    public static int bracketDepth(String text) {
        int depth = 0;
        int deepest = 0;
        for (int i = 0; i < text.length(); i++) {
            if ("([{".indexOf(text.charAt(i)) >= 0) {
                deepest = Math.max(deepest, ++depth);
            } else if (")]}".indexOf(text.charAt(i)) >= 0 && depth > 0) {
                depth--;
            }
        }
        return deepest;
    }

    private void count(Limit limit, long amount) {
        if (!limit.isTotal()) {
            if (amount > limit.max()) {
                throw new LimitExceededException(file, "It exceeds the limit of %s.".formatted(limit.text()));
            }
            return;
        }
        long max = (long) limit.max() * deployments;
        if (totals.merge(limit, amount, Long::sum) > max) {
            throw new LimitExceededException(
                    file, "With this file, the %s exceeds the limit of %s.".formatted(whole, limit.describe(max)));
        }
    }
}
