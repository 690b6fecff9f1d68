package io.quiesce.run.lock;

import com.fasterxml.jackson.core.type.TypeReference;
import io.quiesce.core.basics.Json;
import java.util.List;

/**
 * The typed key of something that a run has learnt, and keeps for its later steps or for later runs. Declare it as a
 * constant beside the code that writes it. Its name and the JSON of its values are stored data.
 *
 * @param name unique among all memos, and of at most 64 characters
 * @param empty the value of a run that has stored none
 */
public record Memo<T>(String name, TypeReference<T> type, T empty) {

    /** Returns a memo that holds a list of names, such as those of nodes. */
    public static Memo<List<String>> ofNames(String name) {
        return new Memo<>(name, new TypeReference<>() {}, List.of());
    }

    T read(String body) {
        return Json.read("the memo '%s' of a run".formatted(name), body, type);
    }
}
