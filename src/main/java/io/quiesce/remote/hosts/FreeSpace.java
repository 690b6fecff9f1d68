package io.quiesce.remote.hosts;

import io.quiesce.core.command.Sends;

/**
 * The shell functions that download a patch without filling a disk of a host in service. Sizes are in KiB.
 *
 * <p>The {@link PackageManager} supplies {@code $cache}, {@code download_size}, {@code fetch}, {@code package_files},
 * and {@code contents FILE}, which prints the size in bytes and the path of each file in a package.
 */
@Sends(value = "df -Pk", source = "POSIX", seen = "9.1")
@Sends(value = "find -newerct -delete, xargs -d", source = "GNU findutils 4.9, find(1)", seen = "4.9")
final class FreeSpace {

    /** A Ceph monitor stops when less than 6 % of its file system is free. */
    private static final int RESERVE_PERCENT = 6;

    private static final int MAX_RESERVE_KIB = 5 * 1024 * 1024;

    /**
     * {@code fits} reads lines of "PACKAGE GROWTH REPLACED FOLDER". A package is unpacked beside the files that it
     * replaces, so the peak on a file system is the growth and the largest such package. A folder that does not exist
     * yet lies where its parent does.
     */
    private static final String FITS = """
            fits() {
              needs=$(cat)
              { printf '%%s\\n' "$needs" | cut -d ' ' -f 4- | sort -u | while IFS= read -r folder; do
                  parent=$folder
                  until row=$(df -Pk "${parent:-/}" 2>/dev/null) || [ -z "$parent" ]; do parent=${parent%%/*}; done
                  printf 'disk\\t%%s\\t%%s\\n' "$folder" "${row##*
            }"
                done
                printf '%%s\\n' "$needs"
              } | awk -F '\\t' '
                $1 == "disk" { n = split($3, df, " "); disk[$2] = df[n]; free[df[n]] = df[4]; size[df[n]] = df[2]; next }
                { split($0, word, " "); folder = $0; sub(/^[^\\/]*/, "", folder); at = disk[folder]
                  growth[at] += word[2]; replaced[word[1], at] += word[3]
                  if (replaced[word[1], at] > largest[at]) largest[at] = replaced[word[1], at] }
                END {
                  for (at in growth) {
                    need = growth[at] + largest[at]; reserve = size[at] * %d / 100; if (reserve > %d) reserve = %2$d
                    if (free[at] !~ /^[0-9]+$/) { print "the free space in " (at ? at : "a folder of the patch") " is unknown"; failed = 1 }
                    else if (free[at] < need + reserve) {
                      printf "%%s has %%d MiB free. The patch needs about %%d MiB there, and %%d MiB must stay free\\n",
                        at, free[at] / 1024, need / 1024 + 0.99, reserve / 1024 + 0.99; failed = 1 }
                  }
                  exit failed
                }' >&2
            }
            """.formatted(RESERVE_PERCENT, MAX_RESERVE_KIB);

    /**
     * Any package may rebuild an initramfs, which is written beside the old one. Each kernel gets one more, and is
     * copied to /boot if its package keeps it elsewhere. A new initramfs is taken to be as large as the running one.
     * Three levels of folders are enough to tell the file systems apart.
     */
    private static final String NEEDS = """
            needs() {
              kernel=$(uname -r)
              initramfs=$(stat -c %s "/boot/initrd.img-$kernel" "/boot/initramfs-$kernel.img" "/boot/initrd-$kernel" 2>/dev/null |
                awk '{ sum += $1 } END { printf "%d", sum / 1024 }')
              [ "$initramfs" = 0 ] || echo "initramfs $initramfs 0 /boot"
              echo 'system 0 0 /usr'; echo 'system 0 0 /var/lib'
              number=0
              for package in $(package_files); do
                files=$(contents "$package") || return
                number=$((number + 1))
                { printf '%s\\n' "$files" | cut -d ' ' -f 2- | xargs -d '\\n' stat -c 'old %s %n' 2>/dev/null
                  printf '%s\\n' "$files"
                } | awk -v number=$number -v initramfs="$initramfs" '
                  { path = $0; sub(/^[^\\/]*/, "", path) }
                  $1 == "old" { old[path] = $2 / 1024; next }
                  path != "" {
                    size = int(($1 + 4095) / 4096) * 4; n = split(path, part, "/"); folder = ""
                    for (i = 2; i < n && i <= 4; i++) folder = folder "/" part[i]
                    if (folder == "") folder = "/"
                    kept = old[path] < size ? old[path] : size
                    growth[folder] += size - kept; replaced[folder] += kept
                    if (!is_kernel && path ~ /^\\/(boot|(usr\\/)?lib\\/modules\\/[^\\/]*)\\/(vmlinuz|Image)[^\\/]*$/) {
                      is_kernel = 1; growth["/boot"] += initramfs + (folder == "/boot" ? 0 : size) }
                  }
                  END { for (folder in growth) printf "%d %d %d %s\\n", number, growth[folder], replaced[folder], folder }'
              done
            }
            """;

    /** Packages that were in the cache before stay there. */
    private static final String DOWNLOAD = """
            download() {
              size=$(download_size); echo "cache ${size:-0} 0 $cache" | fits || return
              began=$(date +%s.%N)
              trap 'find "$cache" -type f \\( -name "*.deb*" -o -name "*.rpm*" \\) -newerct "@$began" -delete' EXIT
              trap 'exit 143' HUP INT TERM
              fetch && all=$(needs) && printf '%s\\n' "$all" | fits && trap - EXIT
            }
            """;

    /** Defines {@code fits} and {@code download}, which must be the last command of its script. */
    static final String FUNCTIONS = FITS + NEEDS + DOWNLOAD;

    private FreeSpace() {}
}
