package io.quiesce.remote.hosts;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import com.sun.net.httpserver.SimpleFileServer;
import io.quiesce.core.command.Command;
import io.quiesce.core.command.CommandResult;
import io.quiesce.core.command.CommandResult.Exited;
import io.quiesce.core.command.CommandRunner;
import io.quiesce.core.command.Output;
import io.quiesce.core.command.Target;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * A host with the machine's real package manager, no packages, and a mirror of its own. It is a chroot in a mount
 * namespace, in which {@code /}, {@code /var}, {@code /opt} and {@code /boot} are small file systems in memory.
 */
final class ScratchHost implements CommandRunner, AutoCloseable {

    static final String KERNEL = "6.1.0-9-amd64";

    private static final String MOUNT = """
            set -e
            mkdir root; mount -t tmpfs -o size=200m scratch root; cd root
            mkdir -p usr .upper .work etc/alternatives dev proc tmp root run var opt boot
            for each in var opt boot; do mount -t tmpfs -o size=100m scratch $each; done
            mount -t overlay -o "lowerdir=/usr,upperdir=$PWD/.upper,workdir=$PWD/.work" scratch usr
            for each in bin sbin lib lib64; do ln -s usr/$each $each; done
            for each in null zero urandom; do touch dev/$each; mount --bind /dev/$each dev/$each; done
            mount -t proc proc proc; ln -s /proc/self/fd dev/fd; ln -s ../run var/run
            cp -a /etc/alternatives /etc/passwd /etc/group /etc/ld.so.cache etc
            mkdir -p var/tmp var/log/apt var/lib/dpkg var/lib/apt/lists/partial var/cache/apt/archives/partial
            mkdir -p etc/apt/apt.conf.d etc/apt/preferences.d etc/yum.repos.d etc/dnf/vars etc/zypp/repos.d
            touch var/lib/dpkg/status
            printf '#!/bin/sh\\n[ "$1" = -r ] && echo %s || /usr/bin/uname "$@"\\n' >usr/local/bin/uname; chmod +x usr/local/bin/uname
            echo ready; read -r end
            """.formatted(KERNEL);

    /**
     * A package to build.
     *
     * @param relations the fields of a Debian package, or else the lines of an RPM spec
     * @param files the size of each in MiB
     */
    record Build(String name, int version, String relations, Map<String, Integer> files) {

        Build(String name, int version, String relations) {
            this(name, version, relations, Map.of());
        }
    }

    private final PackageManager manager;
    private final Path folder;
    private final Process namespace;
    private final HttpServer mirror;

    ScratchHost(PackageManager manager, Path folder) throws IOException {
        this.manager = manager;
        this.folder = folder;
        mirror = SimpleFileServer.createFileServer(
                new InetSocketAddress(InetAddress.getLoopbackAddress(), 0),
                Files.createDirectory(folder.resolve("mirror")),
                SimpleFileServer.OutputLevel.NONE);
        mirror.start();
        namespace = new ProcessBuilder("unshare", "--mount", "sh", "-c", MOUNT)
                .directory(folder.toFile())
                .redirectErrorStream(true)
                .start();
        assertThat(namespace.inputReader().readLine()).isEqualTo("ready");
        String url = "http://127.0.0.1:%d/".formatted(mirror.getAddress().getPort());
        String repository = "printf '[updates]\\nname=updates\\nbaseurl=%s\\ngpgcheck=0\\n%%s\\n' ".formatted(url);
        shell(
                switch (manager) {
                    case APT ->
                        "echo ID=debian >/etc/os-release; echo 'deb [trusted=yes] %s /' >/etc/apt/sources.list"
                                .formatted(url);
                    case DNF ->
                        "echo ID=rhel >/etc/os-release; echo 9 >/etc/dnf/vars/releasever; echo '[main]' >/etc/dnf/dnf.conf; "
                                + repository
                                + "'skip_if_unavailable=True\nmetadata_expire=0' >/etc/yum.repos.d/updates.repo";
                    case ZYPPER ->
                        "echo ID=opensuse >/etc/os-release; " + repository
                                + "enabled=1 >/etc/zypp/repos.d/updates.repo";
                });
    }

    /** Adds packages to the mirror. Its index gets a later time, since servers count in seconds. */
    void publish(Build... packages) {
        for (Build each : packages) {
            String files = each.files().entrySet().stream()
                    .map(file -> "mkdir -p \"$(dirname \"tree%1$s\")\"; head -c %2$dM /dev/zero >\"tree%1$s\"\n"
                            .formatted(file.getKey(), file.getValue()))
                    .collect(Collectors.joining());
            outside("rm -rf tree; mkdir tree\n" + files + (manager == PackageManager.APT ? deb(each) : rpm(each)));
        }
        outside("cd mirror; echo >>../published; "
                + (manager == PackageManager.APT
                        ? "dpkg-scanpackages -m . | sed 's|: \\./|: |' >Packages"
                        : "createrepo_c .")
                + "; find . -type f -exec touch -d \"$(wc -l <../published) minutes\" {} +");
    }

    private static String deb(Build build) {
        return """
                mkdir -m 755 tree/DEBIAN
                printf 'Package: %s\\nVersion: %d\\nArchitecture: all\\nMaintainer: none\\nDescription: test\\n%s\\n' >tree/DEBIAN/control
                dpkg-deb -Znone --build tree mirror
                """.formatted(build.name(), build.version(), build.relations());
    }

    private static String rpm(Build build) {
        String listed =
                build.files().keySet().stream().map(path -> '"' + path + "\"\n").collect(Collectors.joining());
        return """
                cat >spec <<'END'
                Name: %s
                Version: %d
                Release: 1
                Summary: test
                License: none
                BuildArch: noarch
                %s
                %%description
                %%files
                %s
                END
                rpmbuild -bb --buildroot "$PWD/tree" -D "_topdir $PWD/top" -D "_rpmdir $PWD/mirror" -D "_dbpath $PWD/db" -D '_binary_payload w.ufdio' spec
                """.formatted(build.name(), build.version(), build.relations(), listed);
    }

    /** Publishes packages, and installs the named ones as a person would. */
    void install(String names, Build... packages) {
        publish(packages);
        shell(
                switch (manager) {
                    case APT -> "apt-get update && apt-get -y install " + names + " && apt-get clean";
                    case DNF -> "dnf -y install " + names;
                    case ZYPPER -> "zypper -n refresh && zypper -n install " + names;
                });
    }

    /** Returns each as its name, a blank and its version. */
    List<String> installed() {
        return Patch.installed(PackageManagersIT.NODE, List.of("*"), this).orElseThrow().stream()
                .map(line -> line.replaceFirst("-1$", ""))
                .toList();
    }

    List<String> cached() {
        return shell("find /var/cache -name '*.deb' -o -name '*.rpm'").lines().toList();
    }

    void leaveFree(String mount, int mebibytes) {
        shell("rm -f %1$s/filler; fallocate -l $(($(df -k --output=avail %1$s | tail -n 1) - %2$d * 1024))K %1$s/filler"
                .formatted(mount, mebibytes));
    }

    void stopMirror() {
        mirror.stop(0);
    }

    void removeFromMirror(String name) {
        outside("find mirror -name '%s[-_]*' -delete".formatted(name));
    }

    String shell(String script) {
        return succeeded(inside(script));
    }

    private void outside(String script) {
        succeeded(execute("sh", "-ec", script));
    }

    private static String succeeded(Exited result) {
        assertThat(result.code()).as(result.out().text() + result.err().text()).isZero();
        return result.out().text();
    }

    private Exited inside(String script) {
        return execute(
                "nsenter",
                "--mount",
                "--target",
                Long.toString(namespace.pid()),
                "chroot",
                folder.resolve("root").toString(),
                "sh",
                "-c",
                script);
    }

    private Exited execute(String... words) {
        try {
            Path err = folder.resolve("err");
            ProcessBuilder builder =
                    new ProcessBuilder(words).directory(folder.toFile()).redirectError(err.toFile());
            builder.environment().clear();
            builder.environment()
                    .putAll(Map.of(
                            "PATH", "/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin", "LC_ALL", "C", "HOME", "/root"));
            Process process = builder.start();
            process.getOutputStream().close();
            Output out = Output.of(new String(process.getInputStream().readAllBytes(), UTF_8));
            return new Exited(process.onExit().join().exitValue(), out, Output.of(Files.readString(err)));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public CommandResult run(Target target, Command command) {
        return inside(command.line());
    }

    @Override
    public void forget(Target target, String id) {}

    @Override
    public CommandResult stop(Target target, String idPrefix) {
        throw new UnsupportedOperationException("the commands of a scratch host end by themselves");
    }

    @Override
    public void close() {
        mirror.stop(0);
        namespace.destroy();
        namespace.onExit().join();
    }
}
