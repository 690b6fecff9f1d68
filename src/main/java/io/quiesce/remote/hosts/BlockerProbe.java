package io.quiesce.remote.hosts;

import io.quiesce.core.command.Command;
import io.quiesce.core.command.CommandResult;
import io.quiesce.core.command.CommandResult.Exited;
import io.quiesce.core.command.CommandRunner;
import io.quiesce.core.command.Reading;
import io.quiesce.core.command.Sends;
import io.quiesce.core.command.Target;
import java.time.Duration;
import java.util.List;

/**
 * Finds the package managers and the blocking shutdown inhibitors of a host, whoever started them. The host does not
 * protect them itself: before version 257, systemd lets root pass every inhibitor.
 */
@Sends(value = "cat /proc/locks", source = "Linux man-pages 6.03, proc(5); dpkg 1.21, frontend.txt", seen = "6.1")
@Sends(value = "ps -e -o pid=,stat=,comm=", source = "procps 4.0, ps(1)", seen = "4.0")
@Sends(value = "busctl call … ListInhibitors", source = "systemd 252, org.freedesktop.login1(5)", seen = "252")
public final class BlockerProbe {

    private static final Duration DEADLINE = Duration.ofSeconds(30);
    private static final String END = "end of blockers";
    private static final int BLOCKED = 75;

    // /proc/locks names a file by device and inode. Btrfs and overlayfs report another device to stat, so the inode is
    // compared, and then the holder's open files. dnf 4, yum and zypper write their pid into a file instead.
    // A process that holds no lock counts by its name, unless it has a pid in a nested namespace too.
    // A host without logind has no inhibitors, but one whose logind hangs may have some.
    private static final String FUNCTIONS = """
            has_open() {
              [ -r "/proc/$1/fd" ] || return 0
              for fd in "/proc/$1/fd/"*; do [ "$fd" -ef "$2" ] && return 0; done; return 1
            }
            lock_holders() {
              locks=$(cat /proc/locks 2>/dev/null); [ -n "$locks" ] || return 0
              ls -diL /var/lib/dpkg/lock-frontend /var/lib/dpkg/lock /var/lib/apt/lists/lock /var/cache/apt/archives/lock \\
                /var/run/unattended-upgrades.lock /var/lib/rpm/.rpm.lock /usr/lib/sysimage/rpm/.rpm.lock \\
                /run/dnf/rpmtransaction.lock 2>/dev/null | while read -r inode file; do
                for pid in $(echo "$locks" | awk -v end=":$inode\\$" '$4 == "WRITE" && $6 ~ end { print $5 }'); do
                  if has_open "$pid" "$file"; then echo "lock $pid $file"; fi
                done
              done
            }
            in_container() {
              cat "/proc/$1/status" 2>/dev/null | awk '$1 == "NSpid:" && NF > 2 { nested = 1 } END { exit !nested }'
            }
            package_managers() {
              { ps -e -o pid=,stat=,comm=; lock_holders
                grep -sH . /var/lib/dnf/rpmdb_lock.pid /var/cache/dnf/metadata_lock.pid /var/cache/dnf/download_lock.pid \\
                  /var/run/yum.pid /var/run/zypp.pid
              } | awk '
                $1 ~ /^[0-9]+$/ { listed = 1; if ($2 !~ /^Z/) name[$1] = $3; next }
                $1 == "lock" { if (!($2 in file)) file[$2] = $3; next }
                split($1, part, ":") == 2 && part[2] in name { file[part[2]] = part[1] }
                END { if (!listed) print "unknown|-|ps|the processes"
                  for (pid in name) if (name[pid] ~ /^(dpkg|apt-get|rpm|dnf|dnf5|yum|zypper)$/ && !(pid in file)) file[pid] = ""
                  for (pid in file) print "package|" (pid + 0 > 0 ? pid : "-") "|" name[pid] "|" file[pid] }' |
              while IFS='|' read -r kind pid name file; do
                if [ -n "$file" ] || ! in_container "$pid"; then printf '%s\\n' "$kind|$pid|$name|$file"; fi
              done
            }
            inhibitors() {
              busctl --timeout=10 call org.freedesktop.login1 /org/freedesktop/login1 org.freedesktop.login1.Manager \\
                ListInhibitors 2>&1 | awk '
                /^a\\(ssssuu\\)/ { gsub(/\\\\\\\\|\\\\"|\\|/, ""); count = split($0, part, "\\"")
                  for (i = 2; i + 7 <= count; i += 8) if (part[i] ~ /shutdown/ && part[i + 6] ~ /^block/) {
                    split(part[i + 7], ids, " "); print "inhibitor|" ids[2] "|" part[i + 2] "|" part[i + 4] }
                  next }
                /timed out/ { print "unknown|-|systemd-logind|the inhibitors" }'
            }
            """;

    /**
     * Shell lines that exit the script if a blocker exists. Placed just before the shutdown, they leave only an instant
     * in which a new blocker could go unnoticed.
     */
    static final String GUARD = FUNCTIONS + """
            blockers=$(package_managers; inhibitors)
            if [ -n "$blockers" ]; then printf '%%s\\n' "$blockers"; exit %d; fi
            """.formatted(BLOCKED);

    private BlockerProbe() {}

    /** Returns what a reboot or a power-off has to wait for. */
    public static Reading<List<Blocker>> findAll(Target target, CommandRunner runner) {
        return read(target, runner, "package_managers; inhibitors");
    }

    /** Returns what a patch has to wait for. */
    public static Reading<List<Blocker>> findPackageManagers(Target target, CommandRunner runner) {
        return read(target, runner, "package_managers");
    }

    /** Whether {@link #GUARD} has ended the command, which has then changed nothing. */
    public static boolean wasBlocked(CommandResult result) {
        return result instanceof Exited exited && exited.code() == BLOCKED;
    }

    private static Reading<List<Blocker>> read(Target target, CommandRunner runner, String calls) {
        Command probe = Command.readOnly("blockers", FUNCTIONS + calls + "\necho '" + END + "'\n", DEADLINE)
                .describedAs("Look for package managers and inhibitors");
        return Reading.readable(() -> Reading.of(runner.runProbe(target, probe), BlockerProbe::parse));
    }

    private static Reading<List<Blocker>> parse(Exited exited) {
        List<String> lines = exited.out().lines();
        if (lines.isEmpty() || !lines.getLast().equals(END)) {
            return new Reading.NotRead<>("its output is incomplete, " + Reading.endingText(exited), exited);
        }
        return new Reading.Read<>(
                lines.subList(0, lines.size() - 1).stream().map(Blocker::parse).toList());
    }
}
