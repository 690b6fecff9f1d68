package io.quiesce.record.transcript;

import org.springframework.context.ApplicationContext;

/** Switches off the thread that indexes commands for the run search. Only a test that searches needs to pay for it. */
public final class ManualWords {

    private final CommandWords words;

    public ManualWords(ApplicationContext beans) {
        this.words = beans.getBean(CommandWords.class);
        words.stop();
    }

    /** Indexes all commands that were sent so far. */
    public void indexAll() {
        while (words.indexBatch()) {
            // the next batch
        }
    }
}
