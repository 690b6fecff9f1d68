package io.quiesce.remote.hosts;

import io.quiesce.core.command.Sends;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The package managers that {@code patch: auto} and {@code needed: auto} know, each as a few shell functions. */
@Sends(
        value = "apt-get update, apt-get [-s, --download-only, --print-uris] dist-upgrade",
        source = "apt 2.6, apt-get(8)",
        seen = "2.6")
@Sends(value = "dnf makecache, upgrade, needs-restarting -r", source = "dnf 4.14, dnf(8)", seen = "4.14")
@Sends(value = "zypper refresh, update, needs-rebooting", source = "zypper 1.14, zypper(8)", seen = "1.14")
public enum PackageManager {
    // Only an optional hook writes reboot-required for a kernel. Debian may also replace a kernel under the same name.
    APT(
            "apt-get -o APT::Update::Error-Mode=any update",
            "DEBIAN_FRONTEND=noninteractive APT_LISTCHANGES_FRONTEND=none NEEDRESTART_MODE=l UCF_FORCE_CONFFOLD=1"
                    + " apt-get -y -o DPkg::Lock::Timeout=600 -o Dpkg::Options::=--force-confdef"
                    + " -o Dpkg::Options::=--force-confold dist-upgrade",
            """
            out=$(apt-get -s dist-upgrade) || return
            printf '%s\\n' "$out" | awk '/^(Inst|Remv|Purg) / { sub(/:.*/, "", $2); print $2 }'
            """,
            """
            apt-get -y -o DPkg::Lock::Timeout=600 --download-only dist-upgrade || return
            has_room "$(apt-get -y --print-uris dist-upgrade | awk '/^After this operation, .* additional/ {
              printf "%d", $4 * ($5 == "GB" ? 1e9 : $5 == "MB" ? 1e6 : $5 == "kB" ? 1e3 : 1) / 1024 }')"
            """,
            """
            cat /var/run/reboot-required 2>/dev/null && exit 0
            kernel=$(uname -r); running=${kernel%%[-+][a-z]*}
            newest=$({ echo "$running"; ls /boot 2>/dev/null |
              awk 'sub(/^vmlinu[xz]-/, "") && /^[0-9]/ { sub(/[-+][a-z].*/, ""); print }'; } | sort -V | tail -n 1)
            [ -n "$newest" ] || exit 2
            if [ "$newest" != "$running" ]; then echo "kernel $newest is installed, and $kernel is running"; exit 0; fi
            written=$(stat -c %Z "/boot/vmlinuz-$kernel" 2>/dev/null) || exit 1
            booted=$(cat /proc/stat | awk '$1 == "btime" { print $2 }'); [ -n "$booted" ] || exit 2
            [ "$written" -gt "$booted" ] || exit 1
            echo "kernel $kernel was replaced after the boot"
            """),

    // dnf exits with 1 for every error, but also for a declined transaction and for "reboot is required"
    DNF(
            "dnf -y --refresh makecache",
            "dnf -y upgrade",
            """
            out=$(dnf --cacheonly --assumeno upgrade 2>&1) ||
              case $out in *'Operation aborted'*) ;; *) printf '%s\\n' "$out" >&2; return 1 ;; esac
            printf '%s\\n' "$out" | awk '
              /^[A-Z].*:$/ { counts = $1 != "Skipping" }
              counts && $1 == "replacing" { sub(/\\.(noarch|x86_64|i686|aarch64|ppc64le|s390x)$/, "", $2); print $2 }
              counts && /^ [^ ]/ { print $1 }'
            """,
            // RPM's test of the transaction checks the space on each file system
            "dnf -y --setopt=tsflags=test upgrade\n",
            """
            out=$(dnf needs-restarting -r 2>&1) && exit 1
            printf '%s\\n' "$out"
            case $out in *'Reboot is required'*) exit 0 ;; esac
            echo 'dnf needs-restarting -r has failed; it needs dnf-plugins-core' >&2; exit 2
            """),

    ZYPPER(
            "ZYPP_LOCK_TIMEOUT=600 zypper --non-interactive refresh",
            "ZYPP_LOCK_TIMEOUT=600 zypper --non-interactive --no-refresh update",
            """
            out=$(zypper --non-interactive --no-refresh --xmlout update --dry-run) ||
              case $? in 102|103) ;; *) printf '%s\\n' "$out" | sed -n 's/<message type="error">//p' >&2; return 1 ;; esac
            printf '%s\\n' "$out" | sed -n 's/.*<solvable [^>]*name="\\([^"]*\\)".*/\\1/p'
            """,
            """
            ZYPP_LOCK_TIMEOUT=600 zypper --non-interactive --no-refresh update --download-only ||
              case $? in 102|103) ;; *) return 1 ;; esac
            has_room "$(zypper --non-interactive --no-refresh --xmlout update --dry-run |
              awk 'sub(/.*space-usage-diff="/, "") { printf "%d", $0 / 1024 }')"
            """,
            """
            out=$(zypper needs-rebooting 2>&1) && exit 1
            code=$?; printf '%s\\n' "$out"
            [ $code = 102 ] || exit 2
            """);

    /** Sets {@code $manager}. The distribution decides, since Debian packages dnf, and SUSE has an apt-get of its own. */
    private static final String DETECT = """
            case $(cat /etc/os-release 2>/dev/null | awk '/^ID(_LIKE)?=/') in
              *debian*|*ubuntu*) programs=apt-get ;; *suse*|*sles*) programs=zypper ;; *rhel*|*fedora*|*centos*) programs=dnf ;;
              *) programs='zypper dnf apt-get' ;;
            esac
            manager=; for program in $programs; do command -v $program >/dev/null && manager=${program%-get} && break; done
            """;

    private final String refresh;
    private final String upgrade;
    private final String dryRun;
    private final String download;
    private final String needsReboot;

    /**
     * @param dryRun prints the name of each package that the upgrade would install, replace or remove
     * @param download fetches the packages of the upgrade, and fails if they will not fit. It may call {@code has_room}
     * @param needsReboot exits like a {@code needed} line
     */
    PackageManager(String refresh, String upgrade, String dryRun, String download, String needsReboot) {
        this.refresh = refresh;
        this.upgrade = upgrade;
        this.dryRun = dryRun;
        this.download = download;
        this.needsReboot = needsReboot;
    }

    /** Returns what a patch runs, for the plan. */
    public String patchLine() {
        return refresh + " && " + upgrade;
    }

    static Optional<PackageManager> named(String word) {
        return Stream.of(values()).filter(each -> each.word().equals(word)).findFirst();
    }

    /** Returns shell lines that define {@code refresh}, {@code upgrade} and {@code dry_run} for the host. */
    static String patchFunctions() {
        return dispatch(each -> "refresh() { %s; }\nupgrade() { %s; }\ndry_run() {\n%s}\n"
                .formatted(each.refresh, each.upgrade, each.dryRun));
    }

    /** Returns shell lines that define {@code download}, after those of {@link #patchFunctions}. */
    static String downloadFunction() {
        return Stream.of(values())
                .map(each -> "%s) download() {\n%s} ;;\n".formatted(each.word(), each.download))
                .collect(Collectors.joining("", "case $manager in\n", "esac\n"));
    }

    static String needsRebootScript() {
        return dispatch(each -> each.needsReboot);
    }

    private static String dispatch(Function<PackageManager, String> lines) {
        return Stream.of(values())
                .map(each -> "%s)\n%s;;\n".formatted(each.word(), lines.apply(each)))
                .collect(Collectors.joining(
                        "",
                        DETECT + "case $manager in\n",
                        "*) echo 'auto found none of apt-get, dnf and zypper' >&2; exit 127 ;;\nesac\n"));
    }

    private String word() {
        return name().toLowerCase(Locale.ROOT);
    }
}
