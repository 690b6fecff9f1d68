package io.quiesce.runbooks.files;

import java.io.ByteArrayInputStream;
import java.io.StringWriter;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import javax.xml.transform.TransformerException;
import javax.xml.transform.TransformerFactory;
import javax.xml.transform.stream.StreamResult;
import org.camunda.bpm.model.bpmn.BpmnModelInstance;
import org.camunda.bpm.model.bpmn.instance.Process;
import org.camunda.bpm.model.xml.ModelInstance;
import org.jspecify.annotations.Nullable;

/** The text of a diagram. Markup that is never closed matches to the end of the text, so each search is linear. Pure. */
public final class DiagramText {

    private static final String NAMESPACE = "http://www.omg.org/spec/BPMN/20100524/MODEL";

    private static final String BEFORE_THE_ROOT =
            "\\A(?:\\s++|<\\?.*?(?:\\?>|\\z)|<!--.*?(?:-->|\\z)|<![^\\[>]*+(?:\\[.*?(?:]|\\z))?+\\s*+>)*+";

    /** The first element of a diagram, up to the end of its tag. */
    private static final Pattern ROOT =
            Pattern.compile(BEFORE_THE_ROOT + "<(?:[^\\s:<>/]++:)?definitions\\s([^>]*+)", Pattern.DOTALL);

    private static final Pattern ENCODING =
            Pattern.compile("\\A(<\\?xml\\s[^>]*?\\bencoding\\s*=\\s*)(\"[^\"]*\"|'[^']*')");

    /** Matches a comment, CDATA, a processing instruction or a start tag. Only a tag has real attributes. */
    private static final Pattern MARKUP = Pattern.compile(
            "<!--.*?(?:-->|\\z)|<!\\[CDATA\\[.*?(?:]]>|\\z)|<\\?.*?(?:\\?>|\\z)|<[^!?/\\s](?:[^<>\"']++|\"[^\"<]*+\"|'[^'<]*+')*+>",
            Pattern.DOTALL);

    private static final Pattern ATTRIBUTE =
            Pattern.compile("(?<!\\s)\\s++([^\\s=<>/\"']++)\\s*+=\\s*+(?:\"[^\"]*+\"|'[^']*+')");

    private static final Pattern HINT = Pattern.compile(".+:(schemaLocation|noNamespaceSchemaLocation)");

    private static final Pattern DOCUMENT_TYPE =
            Pattern.compile("\\A(?:\\s++|<\\?.*?(?:\\?>|\\z)|<!--.*?(?:-->|\\z))*+<!DOCTYPE", Pattern.DOTALL);

    /** A parser reads one file at a time. */
    private static final ThreadLocal<DiagramParser> PARSER = ThreadLocal.withInitial(DiagramParser::new);

    /** A model is not thread-safe even for readers, and is large. So only one thread keeps it, for one task. */
    private static final ThreadLocal<@Nullable Map<String, BpmnModelInstance>> PARSED = new ThreadLocal<>();

    /**
     * Java 24 has lowered these limits to below those of {@link Limit}, so that a deployed diagram could become unreadable.
     * They keep the values of Java 17, as system properties, because Camunda makes parsers of its own.
     */
    private static final Map<String, String> PARSER_LIMITS = Map.of(
            "jdk.xml.maxElementDepth", "0",
            "jdk.xml.elementAttributeLimit", "10000",
            "jdk.xml.maxGeneralEntitySizeLimit", "0",
            "jdk.xml.totalEntitySizeLimit", "50000000");

    static {
        PARSER_LIMITS.forEach(System.getProperties()::putIfAbsent);
    }

    private DiagramText() {}

    /** Whether a file holds BPMN, by its first element. */
    public static boolean isBpmn(String text) {
        Matcher root = ROOT.matcher(text);
        return root.find() && root.group(1).contains(NAMESPACE);
    }

    /** Whether a file begins with a document type, which could make a parser load other files. */
    public static boolean hasDocumentType(String text) {
        return DOCUMENT_TYPE.matcher(text).find();
    }

    /**
     * Makes the XML declare UTF-8, and removes its schema locations. A parser would load those schemas, and could hang
     * on a server that does not answer.
     */
    public static String forParser(String text) {
        String stripped = text.stripLeading();
        return withoutHints(ENCODING.matcher(stripped).replaceFirst("$1\"UTF-8\""));
    }

    private static String withoutHints(String text) {
        if (!text.contains("chemaLocation")) {
            return text;
        }
        return MARKUP.matcher(text)
                .replaceAll(found -> Matcher.quoteReplacement(
                        found.group().startsWith("<!") || found.group().startsWith("<?")
                                ? found.group()
                                : withoutHintsInTag(found.group())));
    }

    private static String withoutHintsInTag(String tag) {
        return ATTRIBUTE
                .matcher(tag)
                .replaceAll(attribute ->
                        HINT.matcher(attribute.group(1)).matches() ? "" : Matcher.quoteReplacement(attribute.group()));
    }

    /** Parses a diagram. Throws {@link org.camunda.bpm.model.xml.ModelException} if the text is not BPMN. */
    public static BpmnModelInstance read(String text) {
        Map<String, BpmnModelInstance> parsed = PARSED.get();
        return parsed == null ? parse(text) : parsed.computeIfAbsent(text, DiagramText::parse);
    }

    /** Writes an edited model as it is. Its faults are left to the deployment check, which names them. */
    public static String write(ModelInstance model) {
        StringWriter text = new StringWriter();
        try {
            TransformerFactory.newDefaultInstance()
                    .newTransformer()
                    .transform(model.getDocument().getDomSource(), new StreamResult(text));
        } catch (TransformerException e) {
            throw new IllegalStateException("a diagram cannot be written", e);
        }
        return text.toString();
    }

    /** Returns the diagram's process; empty if it cannot be read. Skips pools that are marked as not executable. */
    public static Optional<Process> process(String text) {
        try {
            return read(text).getModelElementsByType(Process.class).stream()
                    .filter(process -> !"false".equals(process.getAttributeValue("isExecutable")))
                    .findFirst();
        } catch (RuntimeException unreadable) {
            return Optional.empty();
        }
    }

    /** Runs a task in which each text is parsed once, however often it is read. The task must not change a model. */
    public static <T> T parsingOnce(Supplier<T> task) {
        if (PARSED.get() != null) {
            return task.get();
        }
        PARSED.set(new HashMap<>());
        try {
            return task.get();
        } finally {
            PARSED.remove();
        }
    }

    private static BpmnModelInstance parse(String text) {
        return PARSER.get()
                .parseModelFromStream(new ByteArrayInputStream(forParser(text).getBytes(StandardCharsets.UTF_8)));
    }

    /** Compiles the schema and loads the model's classes, which takes about a second. Any thread may do so early. */
    public static void prepare() {
        parse("<definitions xmlns='%s' targetNamespace='any'/>".formatted(NAMESPACE));
    }
}
