package io.quiesce.remote.ssh;

import io.quiesce.core.command.Output;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.apache.commons.codec.digest.DigestUtils;

/** The parsed reply of a job's launch script. */
sealed interface LaunchReply {

    /**
     * The job ended with this exit code and output.
     *
     * @param tags short hashes of the secrets with which it was started
     */
    record JobExited(int code, Output out, Output err, List<String> tags) implements LaunchReply {}

    /** The job does not exist, and was not started: the call was only to attach, or a secret is unavailable. */
    record JobAbsent() implements LaunchReply {}

    /** The job was started, by this call or an earlier one, and its end was not seen. */
    record JobLaunched() implements LaunchReply {}

    /** The job exited with 0 and removed its own directory. */
    record JobRemovedItself() implements LaunchReply {}

    /** The job was started earlier, but has left neither a process nor an exit code. */
    record Lost() implements LaunchReply {}

    /** The job was not started, because the node could not store its state. */
    record LaunchRefused(String why) implements LaunchReply {}

    /** The node is not the expected machine, or has booted anew. The script has changed nothing there. */
    record OtherMachine() implements LaunchReply {}

    /** The script printed no status. The job may or may not have been started. */
    record Silent() implements LaunchReply {}

    /** The bytes reserved for the script's status lines, earlier output of the login shell, and the end of a stream. */
    int RESERVED_BYTES = 16 * 1024 + Scripts.END_BYTES;

    Pattern STATUS_LINE = Pattern.compile(
            "(?md)^quiesce (started|attached|refused|running|lost|gone|absent|elsewhere|tags|exited)(?: (.*))?$");
    Pattern END = Pattern.compile("(\\d{1,3}) (\\d+) ([0-9a-f]{64}|-) (\\d+) ([0-9a-f]{64}|-)");

    /** @param cap how much of each of the job's streams the script prints, before the end of a longer one */
    static LaunchReply of(byte[] out, byte[] err, int cap) {
        // ISO 8859-1 maps each byte to one character, so text offsets equal byte offsets
        String text = new String(out, StandardCharsets.ISO_8859_1);
        Matcher status = STATUS_LINE.matcher(text);
        LaunchReply reply = new Silent();
        List<String> tags = List.of();
        while (status.find()) {
            if (status.group(1).equals("tags")) {
                // a full disk may leave the tags file empty; that gives an unknown tag, so the output is withheld
                tags = List.of(String.valueOf(status.group(2)).split(" "));
            } else if (!status.group(1).equals("started") && !status.group(1).equals("attached")) {
                return ofLastStatus(status, out, err, cap, tags);
            }
            reply = new JobLaunched();
        }
        return reply;
    }

    private static LaunchReply ofLastStatus(Matcher status, byte[] out, byte[] err, int cap, List<String> tags) {
        String rest = status.group(2) == null ? "" : status.group(2);
        return switch (status.group(1)) {
            case "refused" ->
                new LaunchRefused(new String(rest.getBytes(StandardCharsets.ISO_8859_1), StandardCharsets.UTF_8));
            case "lost" -> new Lost();
            case "gone" -> new JobRemovedItself();
            case "absent" -> new JobAbsent();
            case "elsewhere" -> new OtherMachine();
            case "exited" -> ended(rest, out, status.end() + 1, err, cap, tags);
            default -> new JobLaunched();
        };
    }

    private static LaunchReply ended(String words, byte[] out, int from, byte[] err, int cap, List<String> tags) {
        Matcher end = END.matcher(words);
        if (!end.matches()) {
            return new JobLaunched();
        }
        int start = Math.min(from, out.length);
        return new JobExited(
                Integer.parseInt(end.group(1)),
                output(out, start, cap, Long.parseLong(end.group(2)), end.group(3)),
                output(err, begin(err), cap, Long.parseLong(end.group(4)), end.group(5)),
                tags);
    }

    /** Returns where the job's own error output begins. */
    static int begin(byte[] err) {
        int mark = new String(err, StandardCharsets.ISO_8859_1).indexOf(Scripts.START_MARKER);
        return mark < 0 ? 0 : mark + Scripts.START_MARKER.length();
    }

    private static Output output(byte[] bytes, int from, int cap, long length, String sha256) {
        int to = Math.min(bytes.length, from + cap);
        byte[] kept = Arrays.copyOfRange(bytes, from, to);
        boolean cut = kept.length < length;
        String text = StreamTally.text(kept, cut);
        return cut
                ? new Output(
                        text,
                        length,
                        sha256.replace("-", ""),
                        true,
                        endText(Arrays.copyOfRange(bytes, to, bytes.length)))
                : new Output(text, length, DigestUtils.sha256Hex(kept), false);
    }

    /** Decodes the last bytes of a stream without their first line, which may begin inside a character or a secret. */
    static String endText(byte[] end) {
        String text = new String(end, StandardCharsets.UTF_8);
        return text.contains("\n") ? text.substring(text.indexOf('\n') + 1) : "";
    }
}
