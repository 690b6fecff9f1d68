package io.quiesce.inventory;

import java.util.List;

/** What is wrong with the SSH keys, certificates and agents that the inventory names. */
public interface KeyWarnings {

    /** Returns each fault found when the keys were last read, with its remedy. Never blocks. */
    List<String> sentences();
}
