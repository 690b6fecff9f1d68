package io.quiesce.stacks.vxvm;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * The table that {@code hagrp -state}, {@code hagrp -display} and {@code hares -display} print. Each row has an
 * object, an attribute, a system and a value. The value may contain blanks or be empty. A global cluster
 * may print a system as {@code localclus:name}.
 */
public record AttributeTable(VeritasOutput printed, List<AttributeRow> rows) {

    private static final Pattern OWN_LINE = Pattern.compile("\\s(?:Attribute|State|Flags|global|localclus)\\s");
    private static final Pattern HEADER = Pattern.compile("#?(?:Group|Resource)\\s+Attribute\\s+System\\s+Value\\s*");
    private static final Pattern ROW = Pattern.compile(
            "([A-Za-z0-9][A-Za-z0-9._-]*)\\s+([A-Za-z]+)\\s+(?:localclus:)?([A-Za-z0-9._-]+)(?:\\s+(\\S|\\S.*\\S))?\\s*");

    /** A flag is an upper-case word, with underscores in place of blanks. */
    private static final Pattern FLAG = Pattern.compile("[A-Z]+(?:_[A-Z]+)*");

    /** The group and resource flags in the administrator's guide. Any other flag is read as printed. */
    private static final Set<String> FLAGS = Set.of(
            "ONLINE",
            "OFFLINE",
            "PARTIAL",
            "STOPPING",
            "STARTING",
            "MIGRATING",
            "FAULTED",
            "UNKNOWN",
            "NORMAL",
            "RESTARTING",
            "STATE_UNKNOWN",
            "MONITOR_TIMEDOUT",
            "NOT_PROBED",
            "UNABLE_TO_OFFLINE",
            "ADMIN_WAIT");

    /** One row; {@code system} is {@code global} for an attribute that is the same on all systems. */
    public record AttributeRow(String object, String attribute, String system, String value, String line) {}

    public static AttributeTable read(String program, List<String> lines) {
        VeritasOutput printed = VeritasOutput.afterBanner(program, lines, OWN_LINE);
        List<AttributeRow> rows = new ArrayList<>();
        Set<String> seen = new TreeSet<>();
        for (String line :
                printed.linesBelow(HEADER, "'#Group Attribute System Value' or '#Resource Attribute System Value'")) {
            Matcher row = ROW.matcher(line);
            if (!row.matches() || !seen.add(row.group(1) + " " + row.group(2) + " " + row.group(3))) {
                throw printed.refuse(line, "an object, an attribute, a system and a value, each once");
            }
            String value = row.group(4) == null ? "" : row.group(4);
            rows.add(new AttributeRow(row.group(1), row.group(2), row.group(3), value, line));
        }
        return new AttributeTable(printed, List.copyOf(rows));
    }

    public List<AttributeRow> findRows(String object, String attribute) {
        return rows.stream()
                .filter(row -> row.object().equals(object) && row.attribute().equals(attribute))
                .toList();
    }

    /** The value of an attribute that does not differ by system. */
    public String value(String object, String attribute) {
        List<AttributeRow> found = findRows(object, attribute);
        if (found.size() != 1) {
            throw printed.lacks("the attribute " + attribute + " of " + object + " once");
        }
        return found.get(0).value();
    }

    public Set<String> objects() {
        return rows.stream().map(AttributeRow::object).collect(Collectors.toCollection(TreeSet::new));
    }

    public String requiredValue(String object, String attribute) {
        String value = value(object, attribute);
        if (value.isEmpty()) {
            throw printed.lacks("a value of " + attribute + " of " + object);
        }
        return value;
    }

    public boolean isOn(String object, String attribute) {
        return switch (value(object, attribute)) {
            case "0" -> false;
            case "1" -> true;
            default -> throw printed.lacks(attribute + " of " + object + " as 0 or 1");
        };
    }

    /** Returns those of the systems on which a flag has this value, globally or locally. A missing row counts for none. */
    public Set<String> systemsWith(String object, String attribute, boolean isOn, List<String> systems) {
        Set<String> found = new TreeSet<>();
        for (AttributeRow row : findRows(object, attribute)) {
            if (!Set.of("0", "1").contains(row.value())) {
                throw printed.refuse(row.line(), attribute + " as 0 or 1");
            }
            if (row.value().equals("1") == isOn) {
                found.addAll(row.system().equals("global") ? systems : List.of(row.system()));
            }
        }
        return found;
    }

    /**
     * The flags of a value such as {@code |ONLINE|}, {@code ONLINE|STOPPING} or {@code UNABLE TO OFFLINE}, with an
     * underscore for each blank.
     */
    public Set<String> flags(AttributeRow row) {
        String value = row.value();
        boolean framed = value.startsWith("|");
        if (framed != value.endsWith("|") || value.equals("|")) {
            throw printed.refuse(row.line(), "flags between bars on both sides");
        }
        Set<String> flags = new TreeSet<>();
        if (value.isEmpty()) {
            return flags;
        }
        String inner = framed ? value.substring(1, value.length() - 1) : value;
        for (String part : inner.split("\\|", -1)) {
            addFlags(flags, row, part.strip().replaceAll("[ _]+", "_"));
        }
        return flags;
    }

    public static boolean isKnownFlag(String flag) {
        return FLAGS.contains(flag);
    }

    /** Splits joined words into flags: {@code ONLINE_STATE_UNKNOWN} is {@code ONLINE} and {@code STATE_UNKNOWN}. */
    private void addFlags(Set<String> flags, AttributeRow row, String words) {
        int start = 0;
        do {
            String flag = firstFlag(words.substring(start));
            if (!FLAG.matcher(flag).matches()) {
                throw printed.refuse(row.line(), "flags such as ONLINE, OFFLINE or ADMIN_WAIT");
            }
            flags.add(flag);
            start += flag.length() + "_".length();
        } while (start < words.length());
    }

    /** Returns the longest known flag with which the words begin. If there is none, all the words are one flag. */
    private static String firstFlag(String words) {
        return FLAGS.stream()
                .filter(known -> words.equals(known) || words.startsWith(known + "_"))
                .max(Comparator.comparingInt(String::length))
                .orElse(words);
    }
}
