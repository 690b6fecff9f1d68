package io.quiesce.remote.hosts;

import io.quiesce.core.command.Command;
import io.quiesce.core.command.CommandLine;
import io.quiesce.core.command.CommandResult.Exited;
import io.quiesce.core.command.CommandRunner;
import io.quiesce.core.command.Reading;
import io.quiesce.core.command.Sends;
import io.quiesce.core.command.Target;
import io.quiesce.inventory.RebootSettings;
import java.time.Duration;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The commands that patch a node, and that keep the patch to what its plan says. */
@Sends(value = "dpkg-query -W", source = "dpkg 1.21, dpkg-query(1)", seen = "1.21")
@Sends(value = "rpm -qa", source = "rpm 4.18, rpm(8)", seen = "4.18")
public final class Patch {

    /** The exit code of a patch in which the script of an RPM package has failed, as in zypper(8). No later patch repeats that script. */
    public static final int SCRIPT_FAILED = 107;

    /** The short id of the command that patches a node. */
    public static final String ID = "patch";

    private static final Duration POLL = Duration.ofSeconds(30);
    private static final Duration DEADLINE = Duration.ofMinutes(2);
    private static final int SHOWN_LINES = 20;
    private static final int NOT_FOUND = 127;

    // dnf may exit with 0 after a failed script, and zypper with 0, 102 or 103, so their output decides.
    // apt needs none of this: it fails until dpkg has configured the package.
    private static final String WATCHED_UPGRADE = """
            watched_upgrade() {
              [ $manager != apt ] || { upgrade; return; }
              { upgrade 2>&1; printf '\\nquiesce-exit %%s\\n' $?; } | (
                code=1; failed=
                while IFS= read -r line; do
                  case $line in
                    'quiesce-exit '*) code=${line#* }; break ;;
                    *'scriptlet failed'*|*[Ee]'rror in '*' scriptlet'*|*'posttrans script failed'*) failed=$line ;;
                  esac
                  printf '%%s\\n' "$line"
                done
                [ -z "$failed" ] || { printf '%%s\\n' "$failed" >&2; code=%d; }
                exit $code
              )
            }
            """.formatted(SCRIPT_FAILED);

    // A package that goes has only been renamed if one that arrives provides its name.
    private static final String EFFECTS = """
            touched() { printf '%s\\n' "$changes" | awk '{ sub(/:.*/, "", $2) } NF && !seen[$2]++ { print $2 }' | of_stack; }
            losses() {
              for name in $(printf '%s\\n' "$changes" | awk '{ sign[$2] = sign[$2] $1 } END { for (name in sign) if (sign[name] !~ /[+]/) print name }'); do
                is_automatic "$name" || { printf '%s\\n' "$changes"; providers "$name"; } |
                  awk -v name="$name" '$1 == "+" { sub(/:.*/, "", $2); arrives[$2] } NF == 1 { sub(/:.*/, ""); if ($1 in arrives) name = "" }
                    END { if (name) print name }'
              done
            }
            """;

    private static final String GUARD = """
            guard() {
              changes=$(dry_run) || exit
              touched=$(touched)
              if [ -n "$touched" ]; then
                echo "nothing more is installed, since the patch would change packages of the stack:" $touched >&2; exit 78
              fi
              lost=$(losses | unapproved)
              if [ -n "$lost" ]; then
                echo "nothing more is installed, since the patch would remove packages that were installed by hand:" $lost \\
                  "(hold them, or abandon this run and approve their removal in a new plan)" >&2; exit 78
              fi
            }
            """;

    private static final String PREVIEW = """
            echo "$manager"
            changes=$(dry_run) || exit
            [ -z "$changes" ] || echo pending
            touched | awk '{ print "stack", $0 }'
            losses | awk '{ print "lost", $0 }'
            """;

    // zypper exits with 102 if a reboot is due, and with 103 if it has updated itself and must run again
    private static final String APPLY = """
            for round in 1 2 3; do
              guard
              watched_upgrade; code=$?
              case $manager$code in zypper102) exit 0 ;; zypper103) ;; *) break ;; esac
            done
            exit $code # of the patch
            """;

    private static final String REFRESH = "refresh || exit\n";

    // the package lists take space too
    private static final String DOWNLOAD = """
            echo "lists 0 0 $cache" | fits || exit
            %sguard
            [ -z "$changes" ] || download
            """;

    private static final String LIST = """
            case $(cat /etc/os-release 2>/dev/null) in *rhel*|*fedora*|*centos*|*suse*) ;; *)
              command -v dpkg-query >/dev/null && manager=dpkg ;;
            esac
            if [ "$manager" = dpkg ]; then
              all=$(dpkg-query -W -f '${Package} ${Version} ${Status}\\n') || exit
              all=$(printf '%s\\n' "$all" | awk '$5 != "config-files" && $5 != "not-installed" { print $1, $2 }')
            elif command -v rpm >/dev/null; then all=$(rpm -qa --qf '%{NAME} %{VERSION}-%{RELEASE}\\n') || exit
            fi
            printf '%s\\n' "$all" | of_stack # with versions
            """;

    private Patch() {}

    /**
     * What {@code patch: auto} would do on a node.
     *
     * @param manager empty if the node has none that is known
     * @param dryRun not read if the dry run has failed
     */
    public record Preview(Optional<PackageManager> manager, Reading<DryRun> dryRun) {}

    /**
     * @param isEmpty whether there is nothing to install or remove
     * @param touched the packages of the stack that would change or go
     * @param lost the packages that were installed by hand, and that would go without a successor
     */
    public record DryRun(boolean isEmpty, List<String> touched, List<String> lost) {}

    /**
     * What a dry run must show before {@code patch: auto} fetches or installs anything.
     *
     * @param stackPackages patterns for the packages that must not change
     * @param removable the packages that may go although they were installed by hand
     */
    public record Limits(List<String> stackPackages, List<String> removable) {}

    /**
     * Returns the change that patches a node. A user's own line runs as it is, in the locale of the host.
     *
     * @param isDownloaded whether {@link #download} has just refreshed the package lists
     */
    public static Command command(String line, Limits limits, Duration timeout, boolean isDownloaded) {
        Duration poll = Collections.min(List.of(timeout, POLL));
        Command patch = line.equals(RebootSettings.AUTO)
                ? Command.change(ID, guarded(limits) + WATCHED_UPGRADE + (isDownloaded ? "" : REFRESH) + APPLY, poll)
                : Command.change(ID, line, poll).inHostLocale();
        return patch.polled().describedAs("Patch the host");
    }

    /**
     * Returns the change that prepares {@code patch: auto} on a node in service. It fetches the package lists and the
     * packages, and fails if the patch would exceed its limits or run out of space.
     *
     * @param hasFreshLists whether an earlier download has fetched the lists, so that this one asks the mirror only for
     *     what is still missing
     */
    public static Command download(Limits limits, Duration timeout, boolean hasFreshLists) {
        String script = guarded(limits)
                + PackageManager.downloadFunctions()
                + FreeSpace.FUNCTIONS
                + DOWNLOAD.formatted(hasFreshLists ? "" : REFRESH);
        return Command.change(Command.DOWNLOAD, script, Collections.min(List.of(timeout, POLL)))
                .polled()
                .describedAs("Download the patch");
    }

    /** A package manager prints its error last. */
    public static String endOfOutput(Exited exited) {
        List<String> lines = Stream.concat(exited.out().lastLines().stream(), exited.err().lastLines().stream())
                .toList();
        return String.join("\n", lines.subList(Math.max(0, lines.size() - SHOWN_LINES), lines.size()));
    }

    /** Does a dry run of the patch. It does not refresh the package lists, because planning must change nothing. */
    public static Reading<Preview> preview(Target target, List<String> packages, CommandRunner runner) {
        String script = functions(packages) + PREVIEW;
        return Reading.of(
                runner.runProbe(
                        target,
                        Command.readOnly("patch-preview", script, DEADLINE).describedAs("Do a dry run of the patch")),
                Patch::readPreview);
    }

    private static Reading<Preview> readPreview(Exited exited) {
        List<String> lines = exited.out().lines();
        Optional<PackageManager> manager = lines.stream().findFirst().flatMap(PackageManager::named);
        if (manager.isEmpty() && exited.code() != NOT_FOUND) {
            return new Reading.NotRead<>(Reading.endingText(exited), exited);
        }
        return new Reading.Read<>(new Preview(
                manager,
                linesOf(exited)
                        .map(all -> new DryRun(!all.contains("pending"), after("stack ", all), after("lost ", all)))));
    }

    private static List<String> after(String prefix, List<String> lines) {
        return lines.stream()
                .filter(line -> line.startsWith(prefix))
                .map(line -> line.substring(prefix.length()))
                .toList();
    }

    /** Returns the installed packages that match the patterns, each as its name, a blank and its version. */
    public static Reading<List<String>> installed(Target target, List<String> packages, CommandRunner runner) {
        Command list = Command.readOnly("stack-packages", "manager=; all=\n" + filter(packages) + LIST, DEADLINE)
                .describedAs("List the stack's packages");
        return Reading.of(runner.runProbe(target, list), Patch::linesOf);
    }

    /** Describes each package that differs between two results of {@link #installed}. */
    public static List<String> differences(Collection<String> before, Collection<String> after) {
        Map<String, String> old = versions(before);
        Map<String, String> now = versions(after);
        return Stream.concat(old.keySet().stream(), now.keySet().stream())
                .distinct()
                .sorted()
                .filter(name -> !Objects.equals(old.get(name), now.get(name)))
                .map(name -> "%s (%s, was %s)"
                        .formatted(name, now.getOrDefault(name, "removed"), old.getOrDefault(name, "not installed")))
                .toList();
    }

    private static Map<String, String> versions(Collection<String> installed) {
        return installed.stream()
                .sorted()
                .map(line -> line.split(" ", 2))
                .collect(Collectors.toMap(
                        words -> words[0], words -> words[words.length - 1], (one, other) -> one + " and " + other));
    }

    private static Reading<List<String>> linesOf(Exited exited) {
        return exited.ok()
                ? new Reading.Read<>(exited.out().lines())
                : new Reading.NotRead<>(Reading.endingText(exited), exited);
    }

    private static String functions(List<String> packages) {
        return PackageManager.patchFunctions() + filter(packages) + EFFECTS;
    }

    private static String guarded(Limits limits) {
        String removable = limits.removable().stream()
                .map(name -> "|" + CommandLine.quote(name))
                .collect(Collectors.joining());
        return functions(limits.stackPackages())
                + "unapproved() { while read -r name; do case $name in ''%s) ;; *) echo \"$name\" ;; esac; done; }\n"
                        .formatted(removable)
                + GUARD;
    }

    /** Defines a function that keeps the lines whose first word matches. Only the wildcards stay unquoted. */
    private static String filter(List<String> packages) {
        String patterns = packages.stream()
                .map(pattern -> "|'" + pattern.replace("'", "'\\''").replaceAll("[*?]", "'$0'") + "'")
                .collect(Collectors.joining());
        return "of_stack() { while read -r line; do case ${line%% *} in '') ;; ''" + patterns
                + ") printf '%s\\n' \"$line\" ;; esac; done; }\n";
    }
}
