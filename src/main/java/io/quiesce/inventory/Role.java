package io.quiesce.inventory;

import java.util.Set;

/** A node's role in its cluster, such as {@code master}, as the inventory writes it. Each stack has its own roles. */
public record Role(String word) {

    /** The keywords of {@link NodeSelector}, which cannot be role names. */
    private static final Set<String> TAKEN = Set.of(NodeSelector.ALL, NodeSelector.NODE);

    public static final String EXPECTED = "%s; not '%s' or '%s', which select nodes of any role"
            .formatted(Names.EXPECTED, NodeSelector.ALL, NodeSelector.NODE);

    public Role {
        Names.require("role", word);
    }

    public static boolean isWord(String text) {
        return Names.isName(text) && !TAKEN.contains(text);
    }
}
