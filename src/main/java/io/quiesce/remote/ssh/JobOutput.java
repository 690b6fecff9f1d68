package io.quiesce.remote.ssh;

import io.quiesce.core.command.Output;
import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** What a running job has printed, put together from the replies to {@link Scripts#output}. Not thread-safe. */
final class JobOutput {

    private static final Pattern STATUS_LINE =
            Pattern.compile("(?md)^quiesce printed (running|ended) (\\d{1,18}) (\\d{1,18})(?: (.+))?\\n");

    private final int cap;
    private final Stream out = new Stream();
    private final Stream err = new Stream();

    JobOutput(int cap) {
        this.cap = cap;
    }

    /** @param tags short hashes of the secrets with which the job was started */
    record Status(boolean hasGrown, boolean hasEnded, List<String> tags) {}

    /** Adds one reply. Returns empty if it is incomplete or the job is gone; this object is then of no further use. */
    Optional<Status> add(byte[] replyOut, byte[] replyErr) {
        Matcher status = STATUS_LINE.matcher(new String(replyOut, StandardCharsets.ISO_8859_1));
        long before = out.bytes + err.bytes;
        if (!status.find()
                || !out.add(Long.parseLong(status.group(2)), replyOut, status.end())
                || !err.add(Long.parseLong(status.group(3)), replyErr, LaunchReply.begin(replyErr))) {
            return Optional.empty();
        }
        List<String> tags =
                status.group(4) == null ? List.of() : List.of(status.group(4).split(" "));
        return Optional.of(
                new Status(out.bytes + err.bytes != before, status.group(1).equals("ended"), tags));
    }

    Output out() {
        return out.output();
    }

    Output err() {
        return err.output();
    }

    private final class Stream {

        private final ByteArrayOutputStream beginning = new ByteArrayOutputStream();
        private String end = "";
        private long bytes;

        /** Up to the cap, the reply must have exactly the new bytes. Beyond it, it has the end of the stream. */
        boolean add(long length, byte[] reply, int from) {
            if (length > cap) {
                beginning.reset();
                end = LaunchReply.endText(Arrays.copyOfRange(reply, from, reply.length));
            } else if (bytes + reply.length - from == length) {
                beginning.write(reply, from, reply.length - from);
            } else {
                return false;
            }
            bytes = length;
            return true;
        }

        Output output() {
            return new Output(beginning.toString(StandardCharsets.UTF_8), bytes, "", bytes > cap, end);
        }
    }
}
