package io.quiesce.run.execution;

/** Another running engine has this engine's name. The message is for the person who starts this engine. */
public final class EngineNameTakenException extends RuntimeException {

    private static final long serialVersionUID = 1L;

    EngineNameTakenException(String name, String place) {
        super(
                "The engine name '%s' (quiesce.work.engine) is taken: a running engine with this name uses the same database (%s)."
                                .formatted(name, place)
                        + " Two engines with the same name would run each other's steps.");
    }
}
