import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;

/**
 * Adds what Maven does not see to the SBOM, and writes the third-party notices from it. The build runs this file as a
 * program. Maven's licence plugins download their texts from the web, and leave out NOTICE files.
 */
public final class Notices {

    /** Each has its text in the folder {@code licences}. */
    private static final Set<String> WITH_ONE_TEXT = Set.of("Apache-2.0", "CC0-1.0", "EPL-2.0", "MPL-2.0");

    /** Their text names the copyright holder, so each library must bring its own. */
    private static final Set<String> WITH_OWN_TEXT =
            Set.of("MIT", "ISC", "BSD-2-Clause", "BSD-3-Clause", "Bouncy Castle Licence", "bpmn.io License");

    private static final Set<String> DEMAND_SOURCE = Set.of("EPL-2.0", "MPL-2.0");
    private static final Pattern LEGAL_FILE = Pattern.compile("(?i)(licen[cs]e|notice)(\\.(txt|md|markdown))?$");
    private static final Pattern LICENCE_FILE = Pattern.compile("(?i)(META-INF/)?licen[cs]e(\\.(txt|md))?");
    private static final Path HOME = Path.of("src/notices");
    private static final String RULE = "=".repeat(100);
    private static final ObjectMapper JSON = new ObjectMapper();

    private final List<Path> jars;
    private final List<String> faults = new ArrayList<>();
    private final StringBuilder libraries = new StringBuilder();

    /** By the text without its white space, so that each is printed once. */
    private final Map<String, Text> texts = new LinkedHashMap<>();

    private record Text(int number, String content) {}

    private Notices(List<Path> jars) {
        this.jars = jars;
    }

    /** Takes Maven's SBOM, the runtime class path, and the folder to write to. */
    public static void main(String[] args) throws IOException {
        JsonNode sbom = JSON.readTree(new File(args[0]));
        ArrayNode components = (ArrayNode) sbom.get("components");
        Notices notices = new Notices(Pattern.compile(File.pathSeparator)
                .splitAsStream(args[1])
                .map(Path::of)
                .toList());

        List<JsonNode> fromMaven = list(components);
        fromMaven.sort(Comparator.comparing(Notices::name));
        for (JsonNode library : fromMaven) {
            notices.addJar(library);
        }
        for (JsonNode part : JSON.readTree(HOME.resolve("bundled.json").toFile())) {
            components.add(notices.addBundled((ObjectNode) part));
        }
        if (!notices.faults.isEmpty()) {
            throw new IllegalStateException("See src/notices/README.md:\n" + String.join("\n", notices.faults));
        }

        Path folder = Files.createDirectories(Path.of(args[2], "sbom")).getParent();
        JSON.writerWithDefaultPrettyPrinter()
                .writeValue(folder.resolve("sbom/application.cdx.json").toFile(), sbom);
        Files.writeString(folder.resolve("THIRD-PARTY-NOTICES.txt"), notices.document());
    }

    private void addJar(JsonNode library) throws IOException {
        Map<String, String> files = legalFiles(library);
        Path kept = HOME.resolve("libraries/" + library.path("group").asText() + ".txt");
        if (Files.exists(kept)) {
            files.put("LICENSE", Files.readString(kept));
        }
        add(library, files);
    }

    /** Returns the part as a component of the SBOM. */
    private JsonNode addBundled(ObjectNode part) throws IOException {
        Map<String, String> files = new LinkedHashMap<>();
        for (JsonNode file : part.path("texts")) {
            files.put(Path.of(file.asText()).getFileName().toString(), Files.readString(Path.of(file.asText())));
        }
        // a part without texts is inside a jar, whose entry has them
        if (part.remove("texts") != null) {
            add(part, files);
        }
        return part;
    }

    private void add(JsonNode library, Map<String, String> files) throws IOException {
        List<String> declared = licences(library);
        Set<Integer> numbers = new TreeSet<>();
        for (String licence : declared) {
            if (WITH_ONE_TEXT.contains(licence)) {
                numbers.add(number(Files.readString(HOME.resolve("licences/" + licence + ".txt"))));
            }
        }
        if (numbers.isEmpty() && Collections.disjoint(declared, WITH_OWN_TEXT)) {
            faults.add("%s has no known licence: it declares %s".formatted(name(library), declared));
        } else if (numbers.isEmpty() && files.keySet().stream().noneMatch(LICENCE_FILE.asMatchPredicate())) {
            faults.add("%s declares %s, but brings no text of it".formatted(name(library), declared));
        }
        files.values().forEach(content -> numbers.add(number(content)));

        libraries.append(name(library)).append('\n');
        libraries.append("    Licences: %s\n    Texts:    %s\n".formatted(String.join("; ", declared), numbers));
        if (!Collections.disjoint(declared, DEMAND_SOURCE)) {
            libraries.append("    Source:   %s-sources.jar on Maven Central\n".formatted(fileName(library)));
            list(library.path("externalReferences")).stream()
                    .filter(reference -> reference.path("type").asText().equals("website"))
                    .forEach(site -> libraries.append(
                            "              %s\n".formatted(site.path("url").asText())));
        }
        libraries.append('\n');
    }

    /** The licence and notice files of a library's jar, by their paths. */
    private Map<String, String> legalFiles(JsonNode library) throws IOException {
        Path jar = jars.stream()
                .filter(path -> path.getParent().endsWith(folder(library)))
                .findFirst()
                .orElseThrow(() -> new IllegalStateException(name(library) + " is not on the class path"));
        Map<String, String> files = new LinkedHashMap<>();
        try (ZipFile zip = new ZipFile(jar.toFile())) {
            for (ZipEntry entry : Collections.list(zip.entries())) {
                if (entry.getSize() > 0 && LEGAL_FILE.matcher(entry.getName()).find()) {
                    files.put(
                            entry.getName(),
                            new String(zip.getInputStream(entry).readAllBytes(), UTF_8));
                }
            }
        }
        return files;
    }

    private int number(String content) {
        Text text = new Text(texts.size() + 1, content.replace("\r", "").stripTrailing());
        return texts.computeIfAbsent(content.replaceAll("\\s+", ""), key -> text)
                .number();
    }

    private String document() throws IOException {
        StringBuilder document = new StringBuilder(Files.readString(HOME.resolve("introduction.txt")));
        document.append("\n%s\nLibraries\n%1$s\n\n".formatted(RULE)).append(libraries);
        for (Text text : texts.values()) {
            document.append("%s\nText %d\n%1$s\n\n".formatted(RULE, text.number()));
            document.append(text.content()).append("\n\n");
        }
        return document.toString();
    }

    private static List<String> licences(JsonNode library) {
        return list(library.path("licenses")).stream()
                .map(entry -> entry.path("license"))
                .map(licence -> licence.path(licence.has("id") ? "id" : "name").asText())
                .toList();
    }

    private static String name(JsonNode library) {
        String group = library.has("group") ? library.get("group").asText() + ":" : "";
        return group + library.path("name").asText() + " "
                + library.path("version").asText();
    }

    /** Where a Maven repository keeps the library. */
    private static String folder(JsonNode library) {
        return String.join(
                "/",
                library.path("group").asText().replace('.', '/'),
                library.path("name").asText(),
                library.path("version").asText());
    }

    private static String fileName(JsonNode library) {
        return library.path("name").asText() + "-" + library.path("version").asText();
    }

    private static List<JsonNode> list(JsonNode array) {
        List<JsonNode> list = new ArrayList<>();
        array.forEach(list::add);
        return list;
    }
}
