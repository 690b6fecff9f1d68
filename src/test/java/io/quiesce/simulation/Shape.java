package io.quiesce.simulation;

import java.time.Clock;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * One layout of a simulated cluster. Its text reads like {@code hosts+3+batches+hooks}.
 *
 * @param size the number of nodes; for Open vStorage, of masters
 * @param layout the number from which the service groups are drawn, as in {@code vcs+3+layout-17}
 */
record Shape(Subject subject, int size, Set<Trait> traits, int layout) {

    static final int NOT_DRAWN = -1;

    private static final Pattern DRAWN = Pattern.compile("(vcs.*)\\+layout-(\\d{1,9})");

    Shape(Subject subject, int size, Set<Trait> traits) {
        this(subject, size, traits, NOT_DRAWN);
    }

    enum Trait {
        /** A series takes the first and the last server together. */
        BATCHES,
        /** The hooks take a node out of a load balancer, and put it back. */
        HOOKS,
        /** The application must never run on two hosts. */
        SINGLE_COPY,
        /** The health line counts the members of the cluster. */
        PEER_HEALTH,
        /** Only one node owns a volume. */
        ONE_VOLUME,
        /** Jobs go on for a while after a drain, and a patch lets new ones in. */
        SLOW_DRAIN,
        /** The database needs minutes to start on the node that takes it over. */
        SLOW_START,
        /** A group needs a failover mount on its own node, and another one needs the database on any node. */
        LINKED_GROUPS,
        /** A failover group has programs and a mount, which an application and a backup use too. */
        DATABASE_GROUP,
        /** The group cvm has a mount and a program, without which the database dies. */
        CLUSTERWARE;

        @Override
        public String toString() {
            return name().toLowerCase(Locale.ROOT).replace('_', '-');
        }
    }

    static Shape parse(String text) {
        Matcher drawn = DRAWN.matcher(text);
        if (drawn.matches()) {
            return parse(drawn.group(1)).withLayout(Integer.parseInt(drawn.group(2)));
        }
        List<Shape> all = Subject.named(text.split("\\+")[0]).shapes();
        return all.stream()
                .filter(shape -> shape.toString().equals(text))
                .findFirst()
                .orElseThrow(() ->
                        new IllegalArgumentException("the cluster is '%s', expected one of %s".formatted(text, all)));
    }

    boolean has(Trait trait) {
        return traits.contains(trait);
    }

    Shape with(Trait trait) {
        Set<Trait> more = EnumSet.of(trait);
        more.addAll(traits);
        return new Shape(subject, size, more, layout);
    }

    Shape withLayout(int number) {
        return new Shape(subject, size, traits, number);
    }

    Model newModel(Clock clock) {
        return subject.models.apply(clock, this);
    }

    /** Names such as db-1, db-2 and db-3. */
    String[] nodes(String prefix) {
        return IntStream.rangeClosed(1, size)
                .mapToObj(number -> prefix + number)
                .toArray(String[]::new);
    }

    @Override
    public String toString() {
        return subject
                + (size == subject.usualShape().size ? "" : "+" + size)
                + traits.stream().map(trait -> "+" + trait).collect(Collectors.joining())
                + (layout == NOT_DRAWN ? "" : "+layout-" + layout);
    }
}
