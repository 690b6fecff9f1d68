package io.quiesce.core.basics;

/** The name of this engine among those that share a database. */
public final class EngineName {

    public static final String DEFAULT = "engine-1";

    /** The placeholder that Spring resolves to the name. */
    public static final String SETTING = "${quiesce.work.engine:" + DEFAULT + "}";

    private EngineName() {}
}
