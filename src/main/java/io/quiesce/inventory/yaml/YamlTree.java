package io.quiesce.inventory.yaml;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.yaml.snakeyaml.LoaderOptions;
import org.yaml.snakeyaml.composer.Composer;
import org.yaml.snakeyaml.error.Mark;
import org.yaml.snakeyaml.events.AliasEvent;
import org.yaml.snakeyaml.events.CollectionEndEvent;
import org.yaml.snakeyaml.events.CollectionStartEvent;
import org.yaml.snakeyaml.events.Event;
import org.yaml.snakeyaml.events.ScalarEvent;
import org.yaml.snakeyaml.nodes.Node;
import org.yaml.snakeyaml.nodes.Tag;
import org.yaml.snakeyaml.parser.ParserImpl;
import org.yaml.snakeyaml.reader.StreamReader;
import org.yaml.snakeyaml.resolver.Resolver;

/**
 * Parses YAML into a tree, and stops at the first limit that the text exceeds. Records a fault for each tag, because
 * the tree keeps no trace of a bare {@code !}, which negates a command line.
 */
final class YamlTree {

    static final int MAX_DEPTH = 50;
    static final int MAX_ALIASES = 100_000;

    /** Counts keys, texts, lists and maps, with aliases expanded. Bounds the heap and the work of the reader. */
    static final int MAX_VALUES = 500_000;

    /** The scanner's time grows with the square of the length of a single word or comment. */
    static final int MAX_WORD_LENGTH = 100_000;

    /** A long text counts as several values, so that aliases cannot multiply it. */
    private static final int CHARACTERS_PER_VALUE = 100;

    /** Nobody types these by accident, and they leave the text as it is. */
    private static final Set<Tag> HARMLESS_TAGS =
            Set.of(Tag.STR, Tag.INT, Tag.FLOAT, Tag.BOOL, Tag.NULL, Tag.MAP, Tag.SEQ, Tag.MERGE);

    private record OpenCollection(@Nullable String anchor, int valuesBefore) {}

    /** Ends the parsing. The fault is recorded already. */
    @SuppressWarnings("serial") // never leaves this class
    private static final class YamlLimitException extends RuntimeException {}

    /** Every other scalar is read as text, so matching it against numbers and dates would only cost time. */
    private static final class TextResolver extends Resolver {

        @Override
        protected void addImplicitResolvers() {
            addImplicitResolver(Tag.MERGE, MERGE, "<", 10);
            addImplicitResolver(Tag.NULL, NULL, "~nN\0", 10);
            addImplicitResolver(Tag.NULL, EMPTY, null, 10);
        }
    }

    private final List<InventoryFault> faults;
    private final Deque<OpenCollection> open = new ArrayDeque<>();
    private final Map<String, Integer> valuesByAnchor = new HashMap<>();
    private int values;
    private int aliases;

    private YamlTree(List<InventoryFault> faults) {
        this.faults = faults;
    }

    /**
     * Returns the tree; empty if the text holds no document, or after recording that it exceeds a limit.
     *
     * @throws org.yaml.snakeyaml.error.YAMLException if the text is not YAML
     */
    static Optional<Node> parse(String text, List<InventoryFault> faults) {
        try {
            return Optional.ofNullable(new YamlTree(faults).compose(text));
        } catch (YamlLimitException exceeded) {
            return Optional.empty();
        }
    }

    private @Nullable Node compose(String text) {
        LoaderOptions unlimited = new LoaderOptions();
        unlimited.setCodePointLimit(Integer.MAX_VALUE);
        unlimited.setMaxAliasesForCollections(Integer.MAX_VALUE);
        unlimited.setNestingDepthLimit(Integer.MAX_VALUE);
        StreamReader reader = new StreamReader(text) {
            @Override
            public int peek(int ahead) {
                if (ahead > MAX_WORD_LENGTH) {
                    throw exceeded(getMark(), MAX_WORD_LENGTH, "characters in one word or comment", "break the line");
                }
                return super.peek(ahead);
            }
        };
        ParserImpl parser = new ParserImpl(reader, unlimited) {
            @Override
            public Event getEvent() {
                Event event = super.getEvent();
                check(event);
                return event;
            }
        };
        return new Composer(parser, new TextResolver(), unlimited).getSingleNode();
    }

    private void check(Event event) {
        Mark at = event.getStartMark();
        if (event instanceof ScalarEvent scalar) {
            checkTag(scalar.getTag(), at);
            int size = 1 + scalar.getValue().length() / CHARACTERS_PER_VALUE;
            remember(scalar.getAnchor(), size);
            values += size;
        } else if (event instanceof CollectionStartEvent start) {
            checkTag(start.getTag(), at);
            open.push(new OpenCollection(start.getAnchor(), values++));
        } else if (event instanceof CollectionEndEvent) {
            OpenCollection ended = open.pop();
            remember(ended.anchor(), values - ended.valuesBefore());
        } else if (event instanceof AliasEvent alias) {
            aliases++;
            values += valuesByAnchor.getOrDefault(alias.getAnchor(), 1);
        }
        checkLimits(at);
    }

    private void remember(@Nullable String anchor, int size) {
        if (anchor != null) {
            valuesByAnchor.put(anchor, size);
        }
    }

    private void checkLimits(Mark at) {
        if (open.size() > MAX_DEPTH) {
            throw exceeded(at, MAX_DEPTH, "levels of nesting", "look for brackets that are not closed");
        }
        if (aliases > MAX_ALIASES) {
            throw exceeded(at, MAX_ALIASES, "aliases", "write shared SSH settings once for the cluster");
        }
        if (values > MAX_VALUES) {
            throw exceeded(at, MAX_VALUES, "keys and values, with aliases expanded", InventoryFile.SPLIT);
        }
    }

    private void checkTag(@Nullable String tag, Mark at) {
        if (tag != null
                && HARMLESS_TAGS.stream().noneMatch(known -> known.getValue().equals(tag))) {
            String value = "the YAML tag " + YamlValue.quoted(tag.replace(Tag.PREFIX, "!!"));
            addFault(at, value, "no tag: put the whole line in quotes if it begins with '!'");
        }
    }

    private YamlLimitException exceeded(Mark at, int limit, String what, String remedy) {
        String value = String.format(Locale.ROOT, "more than %,d %s", limit, what);
        addFault(at, value, "no more than that: " + remedy);
        return new YamlLimitException();
    }

    private void addFault(Mark at, String value, String expected) {
        faults.add(new InventoryFault(
                YamlValue.ROOT, OptionalInt.of(at.getLine() + 1), OptionalInt.of(at.getColumn() + 1), value, expected));
    }
}
