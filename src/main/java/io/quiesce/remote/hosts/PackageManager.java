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
@Sends(value = "apt-mark showauto, apt-cache showpkg, apt-config shell", source = "apt 2.6, apt(8)", seen = "2.6")
@Sends(value = "dpkg-deb -c", source = "dpkg 1.21, dpkg-deb(1)", seen = "1.21")
@Sends(value = "dnf makecache, upgrade, repoquery, needs-restarting -r", source = "dnf 4.14, dnf(8)", seen = "4.14")
@Sends(value = "zypper refresh, update, search, needs-rebooting", source = "zypper 1.14, zypper(8)", seen = "1.14")
@Sends(value = "rpm -qp", source = "rpm 4.18, rpm(8)", seen = "4.18")
public enum PackageManager {
    APT(
            "apt-get -o APT::Update::Error-Mode=any update",
            "DEBIAN_FRONTEND=noninteractive APT_LISTCHANGES_FRONTEND=none NEEDRESTART_MODE=l UCF_FORCE_CONFFOLD=1"
                    + " apt-get -y -o DPkg::Lock::Timeout=600 -o Dpkg::Options::=--force-confdef"
                    + " -o Dpkg::Options::=--force-confold dist-upgrade",
            """
            dry_run() {
              out=$(apt-get -s dist-upgrade) || return
              printf '%s\\n' "$out" | awk '/^(Inst|Conf) / { print "+", $2 } /^(Remv|Purg) / { print "-", $2 }'
            }
            is_automatic() { [ -n "$(apt-mark showauto "$1")" ]; }
            providers() { apt-cache showpkg "$1" | awk 'is_listed { print $1 } /^Reverse Provides:/ { is_listed = 1 }'; }
            """,
            // with an empty cache, apt lists the cached packages too. It reads those of a local mirror where they are
            """
            eval "$(apt-config shell cache Dir::Cache::Archives/d)"
            uris() { apt-get -y -qq --print-uris "$@" dist-upgrade; }
            download_size() { uris | awk '$1 !~ /^.file:/ { sum += $3 } END { printf "%d", sum / 1024 }'; }
            fetch() { apt-get -y -o DPkg::Lock::Timeout=600 --download-only dist-upgrade; }
            package_files() {
              uris -o Dir::Cache::Archives=/nonexistent | awk -v cache="$cache" '
                sub(/^.file:\\/*/, "/", $1) { sub(/.$/, "", $1); gsub(/%2b/, "+", $1); gsub(/%7e/, "~", $1); print $1; next }
                { print cache $2 }'
            }
            contents() {
              listing=$(dpkg-deb -c "$1") || return
              printf '%s\\n' "$listing" | awk '/^-/ { print $3, substr($0, index($0, " ./") + 2) }'
            }
            """,
            // Only an optional hook writes reboot-required for a kernel, and Debian may replace one under its name.
            // A tilde sorts before everything, so +deb13.1-amd64 and +deb13+1-amd64 follow +deb13-amd64.
            """
            cat /var/run/reboot-required 2>/dev/null && exit 0
            kernel=$(uname -r)
            newest=$({ echo "vmlinuz-$kernel"; ls /boot 2>/dev/null; } | awk 'sub(/^vmlinu[xz]-/, "") {
                at = match($0, /-[a-z]/); flavour = at ? substr($0, at) : ""
                if (flavour ~ /[a-z][a-z][0-9]+$/) sub(/[0-9]+$/, "", flavour)
                if (NR == 1) running = flavour
                if (flavour == running) print at ? substr($0, 1, at - 1) "~" substr($0, at + 1) : $0, $0
              }' | sort -k 1,1V | awk 'END { print $2 }')
            [ -n "$newest" ] || exit 2
            if [ "$newest" != "$kernel" ]; then echo "kernel $newest is installed, and $kernel is running"; exit 0; fi
            written=$(stat -c %Z "/boot/vmlinuz-$kernel" 2>/dev/null) || exit 1
            booted=$(cat /proc/stat | awk '$1 == "btime" { print $2 }'); [ -n "$booted" ] || exit 2
            [ "$written" -gt "$booted" ] || exit 1
            echo "kernel $kernel was replaced after the boot"
            """),

    // dnf exits with 1 for every error, but also for a declined transaction and for "reboot is required"
    DNF(
            Rpm.DNF + " -y --refresh makecache",
            Rpm.PINNED_DNF + " -y upgrade",
            "offline_dnf() { " + Rpm.DNF + " --cacheonly \"$@\"; }\n" + """
            transaction() { offline_dnf --assumeno upgrade 2>&1; }
            dry_run() {
              out=$(transaction) || case $out in *'Operation aborted'*) ;; *) printf '%s\\n' "$out" >&2; return 1 ;; esac
              printf '%s\\n' "$out" | awk '
                /^[A-Z].*:$/ { sign = /^Removing/ ? "-" : /^(Installing|Reinstalling|Upgrading|Downgrading)/ ? "+" : "" }
                sign && $1 == "replacing" { sub(/\\.(noarch|x86_64|i686|aarch64|ppc64le|s390x)$/, "", $2); print "-", $2 }
                sign && /^ [^ ]/ { print sign, $1 }'
            }
            is_automatic() { case $(offline_dnf -q repoquery --installed --qf '%{reason}\\n' "$1") in *ependency*) ;; *) false ;; esac; }
            providers() { offline_dnf -q repoquery --qf '%{name}\\n' --whatprovides "$1"; }
            """,
            // RPM's test of the transaction also covers a local mirror, whose packages are not copied to the cache
            "fetch() { " + Rpm.PINNED_DNF + " -y --setopt=tsflags=test upgrade; }\n" + Rpm.FILES + """
            cache=$({ awk -F ' *= *' '$1 == "cachedir" { print $2 }' /etc/dnf/dnf.conf; ls -d /var/cache/libdnf5; echo /var/cache/dnf; } 2>/dev/null |
              awk 'NR == 1')
            download_size() {
              transaction | awk 'sub(/^Total download size: |.*Need to download /, "") {
                printf "%d", $1 * 1024 ^ (index("kMG", substr($2, 1, 1)) + ($2 ~ /^K/) - 1) }'
            }
            """,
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
            offline_zypper() { zypper --non-interactive --no-refresh "$@"; }
            dry_run() {
              out=$(offline_zypper --xmlout update --dry-run) ||
                case $? in 102|103) ;; *) printf '%s\\n' "$out" | sed -n 's/<message type="error">//p' >&2; return 1 ;; esac
              printf '%s\\n' "$out" | awk '/<to-/ { sign = /<to-remove/ ? "-" : "+" }
                /<solvable / && sub(/.* name="/, "") { sub(/".*/, ""); print sign, $0 }'
            }
            is_automatic() { offline_zypper search --installed-only --match-exact --type package "$1" | awk '/^i /  { found = 1 } END { exit !found }'; }
            providers() { offline_zypper search --provides --match-exact --type package "$1" | awk -F ' *[|] *' '{ print $2 }'; }
            """,
            Rpm.FILES + """
            cache=$({ awk -F ' *= *' '$1 == "packagesdir" { print $2 } $1 == "cachedir" { other = $2 } END { if (other) print other }' /etc/zypp/zypp.conf
              echo /var/cache/zypp; } 2>/dev/null | awk 'NR == 1')
            download_size() { offline_zypper --xmlout update --dry-run | awk 'sub(/.*download-size="/, "") { printf "%d", $0 / 1024 }'; }
            fetch() { ZYPP_LOCK_TIMEOUT=600 zypper --non-interactive --no-refresh update --download-only || case $? in 102|103) ;; *) false ;; esac; }
            """,
            """
            out=$(zypper needs-rebooting 2>&1) && exit 1
            code=$?; printf '%s\\n' "$out"
            [ $code = 102 ] || exit 2
            """);

    /** What dnf and zypper share, or dnf needs more than once. */
    private static final class Rpm {

        /** Without the asterisk, a repository's own file would outrank the option. */
        static final String DNF = "dnf --setopt='*.skip_if_unavailable=False'";

        /** Keeps the metadata that the dry run has seen. Unlike {@code --cacheonly}, it may still fetch packages. */
        static final String PINNED_DNF = DNF + " --setopt='*.metadata_expire=-1' --setopt=check_config_file_age=False";

        // The cache may keep older versions, so the newest of each package counts. A ghost file is not unpacked.
        static final String FILES = """
                package_files() {
                  { printf '%s\\n' "$changes"; find "$cache" -name '*.rpm' | sort -V; } | awk '
                    $1 == "+" { wanted[$2] }
                    /^\\// { name = arch = $0; gsub(/.*\\/|-[^-\\/]*-[^-\\/]*$/, "", name); gsub(/\\.rpm$/, "", arch); sub(/.*\\./, "", arch)
                      if (name in wanted) newest[name, arch] = $0 }
                    END { for (each in newest) print newest[each] }'
                }
                contents() {
                  listing=$(rpm -qp --nosignature --qf '[%{FILEMODES:perms}%{FILEFLAGS:fflags} %{FILESIZES} %{FILENAMES}\\n]' "$1") || return
                  printf '%s\\n' "$listing" | awk '$1 ~ /^-[^g]*$/ { print substr($0, length($1) + 2) }'
                }
                """;
    }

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
    private final String queries;
    private final String download;
    private final String needsReboot;

    /**
     * @param queries defines {@code dry_run}, which prints "+ NAME" for each package that the upgrade would install and
     *     "- NAME" for each that it would remove; {@code is_automatic NAME}, which fails unless the package is known to
     *     be a mere dependency; and {@code providers NAME}
     * @param download defines what {@link FreeSpace} needs, and may use {@code $changes}, the output of the dry run
     * @param needsReboot exits like a {@code needed} line
     */
    PackageManager(String refresh, String upgrade, String queries, String download, String needsReboot) {
        this.refresh = refresh;
        this.upgrade = upgrade;
        this.queries = queries;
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

    /** Returns shell lines that define {@code refresh}, {@code upgrade} and the queries for the host. */
    static String patchFunctions() {
        return dispatch(
                each -> "refresh() { %s; }\nupgrade() { %s; }\n%s".formatted(each.refresh, each.upgrade, each.queries));
    }

    /** Returns shell lines that define what a download needs, after those of {@link #patchFunctions}. */
    static String downloadFunctions() {
        return Stream.of(values())
                .map(each -> "%s)\n%s;;\n".formatted(each.word(), each.download))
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
