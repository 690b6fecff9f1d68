package io.quiesce.app.start;

import java.nio.charset.Charset;
import java.util.Optional;

/** Java reads file names in the character set of the locale. It cannot work in a folder whose name is outside it. */
final class WorkingFolder {

    private WorkingFolder() {}

    /** Returns why this process cannot use its working folder; empty if it can. */
    static Optional<String> fault() {
        String names = System.getProperty("sun.jnu.encoding", "UTF-8");
        return Charset.isSupported(names)
                ? fault(System.getProperty("user.dir", ""), Charset.forName(names))
                : Optional.empty();
    }

    static Optional<String> fault(String folder, Charset ofFileNames) {
        if (ofFileNames.newEncoder().canEncode(folder)) {
            return Optional.empty();
        }
        return Optional.of(
                ("The name of the working folder %s has characters outside %s, the character set of the locale."
                                + " Start Quiesce with LC_ALL=C.UTF-8, or in another folder. Nothing was started.")
                        .formatted(folder, ofFileNames));
    }
}
