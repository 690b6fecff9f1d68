package io.quiesce.runbooks.folder;

/** The text of a file in a folder, or the reason why Quiesce cannot use the file. */
public sealed interface FolderFileContent {

    String digest();

    record DecodedText(String text, String digest) implements FolderFileContent {}

    /** @param why one sentence with the reason, and one with the remedy */
    record Unusable(String why, String digest) implements FolderFileContent {}
}
