package io.quiesce.start;

import io.quiesce.runbooks.FolderUnusable;
import org.springframework.boot.diagnostics.AbstractFailureAnalyzer;
import org.springframework.boot.diagnostics.FailureAnalysis;

/** Says in plain words, without a stack trace, that Quiesce cannot use the folder of runbooks. */
final class FolderFailureAnalyzer extends AbstractFailureAnalyzer<FolderUnusable> {

    @Override
    protected FailureAnalysis analyze(Throwable rootFailure, FolderUnusable cause) {
        return new FailureAnalysis(
                cause.getMessage(),
                "Make the folder, or correct --quiesce.runbooks or leave it out, and start again. Nothing was deployed.",
                cause);
    }
}
