package io.quiesce.stacks.vxvm.volumes;

import io.quiesce.stacks.vxvm.VeritasOutput;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Reads {@code lsof -w -F pcLn}, whose output lsof(8) describes. Each field has a line, and its first character says
 * which field it is. A process begins with {@code p}. Error lines about missing devices are ignored.
 */
public final class OpenFiles {

    private static final Pattern PROCESS = Pattern.compile("p\\d+");
    private static final Pattern NO_DEVICE =
            Pattern.compile("lsof: status error on /dev/vx/r?dsk/\\S+: No such file or directory");

    private final VeritasOutput printed;
    private final List<HoldingProcess> processes = new ArrayList<>();
    private final List<String> files = new ArrayList<>();
    private @Nullable String pid;
    private String command = "";
    private String user = "";

    private OpenFiles(VeritasOutput printed) {
        this.printed = printed;
    }

    /**
     * A process with the files it holds.
     *
     * @param name such as {@code pid 4242 (oracle, user oracle)}
     * @param files the names that lsof prints; for a process in a chroot they may not be valid paths on the host
     */
    public record HoldingProcess(String pid, String name, List<String> files) {}

    public static List<HoldingProcess> read(List<String> lines) {
        OpenFiles open = new OpenFiles(new VeritasOutput("lsof -w -F pcLn", lines));
        open.printed.filledLines().stream()
                .filter(line -> !NO_DEVICE.matcher(line).matches())
                .forEach(open::take);
        open.endProcess();
        return open.processes;
    }

    private void take(String line) {
        if (PROCESS.matcher(line).matches()) {
            endProcess();
            pid = line.substring(1);
            return;
        }
        char field = line.charAt(0);
        if (pid == null || "cLfn".indexOf(field) < 0) {
            throw printed.refuse(line, "a process 'p4242', then its fields c, L, f and n");
        }
        String value = line.substring(1);
        switch (field) {
            case 'c' -> command = value;
            case 'L' -> user = value;
            case 'n' -> files.add(value);
            default -> {
                // f only begins the next file
            }
        }
    }

    private void endProcess() {
        if (pid == null) {
            return;
        }
        if (files.isEmpty()) {
            throw printed.refuse("p" + pid, "at least one file of each process");
        }
        String name = "pid %s (%s, user %s)"
                .formatted(pid, command.isEmpty() ? "?" : command, user.isEmpty() ? "not known" : user);
        processes.add(new HoldingProcess(pid, name, List.copyOf(files)));
        files.clear();
        command = "";
        user = "";
    }
}
