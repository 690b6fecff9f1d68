package io.quiesce.inventory;

import java.util.List;

/** What is wrong with the SSH keys, certificates and agents that the inventory names. */
public interface KeyWarnings {

    /** Returns each fault of the last reading with its remedy. Never waits. */
    List<String> sentences();
}
