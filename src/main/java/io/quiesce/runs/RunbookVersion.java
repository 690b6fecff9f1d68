package io.quiesce.runs;

/** A diagram in one of its versions; {@code id} is the engine's id of the definition. */
record RunbookVersion(String id, String key, String name, int version) {}
