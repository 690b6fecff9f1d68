package io.quiesce.stacks.openvstorage.volumes;

import java.util.List;
import java.util.Optional;

/** The result of a {@link VPoolProbe} for one vPool on one node. */
public sealed interface VPoolProbeOutcome {

    /** Returns the probe files that may still exist. They must be removed later. */
    default List<String> remainingFiles() {
        return List.of();
    }

    /** Completes "the vPool …" with why it cannot hold a guest's disk; empty if the write has succeeded. */
    default Optional<String> fault() {
        if (this instanceof Works || this instanceof LeftBehind) {
            return Optional.empty();
        }
        if (this instanceof ProbeStepFailed failed) {
            return Optional.of("fails its test write (%s)".formatted(failed.text()));
        }
        return Optional.of(this instanceof NotMounted ? "is not mounted" : "does not answer");
    }

    /** A volume could be made, written and removed. */
    record Works() implements VPoolProbeOutcome {}

    /** The vPool is not mounted on this node; nothing was written. */
    record NotMounted() implements VPoolProbeOutcome {}

    /** The vPool's FUSE process is gone or does not answer; nothing was written. */
    record Stale(String text) implements VPoolProbeOutcome {}

    /** A step did not end in time; whether it will take effect later is not known. */
    record Hung(String during, List<String> remainingFiles) implements VPoolProbeOutcome {
        public Hung {
            remainingFiles = List.copyOf(remainingFiles);
        }
    }

    /** The step {@code what} failed; {@code text} is its error message. */
    record ProbeStepFailed(String what, String text, List<String> remainingFiles) implements VPoolProbeOutcome {
        public ProbeStepFailed {
            remainingFiles = List.copyOf(remainingFiles);
        }
    }

    /** The vPool works, but the probe files could not be removed. */
    record LeftBehind(List<String> remainingFiles, String text) implements VPoolProbeOutcome {
        public LeftBehind {
            remainingFiles = List.copyOf(remainingFiles);
        }
    }
}
