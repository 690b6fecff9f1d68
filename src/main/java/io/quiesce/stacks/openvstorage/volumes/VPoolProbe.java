package io.quiesce.stacks.openvstorage.volumes;

import io.quiesce.core.command.Command;
import io.quiesce.core.command.CommandLabel;
import io.quiesce.core.command.CommandLine;
import io.quiesce.core.command.CommandResult;
import io.quiesce.core.command.CommandResult.Exited;
import io.quiesce.core.command.CommandResult.TimedOut;
import io.quiesce.core.command.CommandRunner;
import io.quiesce.core.command.ProbeTimeouts;
import io.quiesce.core.command.Reading;
import io.quiesce.core.command.Reading.NotRead;
import io.quiesce.core.command.Reading.Read;
import io.quiesce.core.command.Section;
import io.quiesce.core.command.Sections;
import io.quiesce.core.command.Sends;
import io.quiesce.core.command.Target;
import io.quiesce.inventory.VPool;
import io.quiesce.stacks.openvstorage.node.MountStatus;
import io.quiesce.stacks.openvstorage.node.NodeProbe;
import io.quiesce.stacks.openvstorage.volumes.VPoolProbeOutcome.Hung;
import io.quiesce.stacks.openvstorage.volumes.VPoolProbeOutcome.LeftBehind;
import io.quiesce.stacks.openvstorage.volumes.VPoolProbeOutcome.NotMounted;
import io.quiesce.stacks.openvstorage.volumes.VPoolProbeOutcome.ProbeStepFailed;
import io.quiesce.stacks.openvstorage.volumes.VPoolProbeOutcome.Stale;
import io.quiesce.stacks.openvstorage.volumes.VPoolProbeOutcome.Works;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * Tests a mounted vPool: creates a volume and a file, writes to the volume with fsync, and removes both. On a full disk
 * {@code truncate} and {@code touch} succeed, and only a synced write fails.
 *
 * <p>The mount is checked first. Without it, every step would succeed on the root disk, and the files there would keep
 * the vPool from being mounted. Each step is killed after a timeout. A process that hangs in the kernel cannot be
 * killed, so the script runs detached and Quiesce has its own deadline.
 *
 * <p>The files are called {@code quiesce-<run>-<node>.raw} and {@code .xml}. The first is a short-lived volume of 10
 * GiB. The framework of 2.6 takes an XML file for the definition of a virtual machine. A file named after an existing
 * machine would redefine that machine, but no machine is named after a run and a node. The names of the vendor's own
 * check, {@code ovs-healthcheck-test-*}, are never used.
 */
@Sends(
        value = "truncate, touch, rm",
        source = "coreutils 9.1; openvstorage/ovs-documentation, shutdownrestart.md",
        seen = "9.1")
public final class VPoolProbe {

    private static final Duration MOUNT_LIMIT = Duration.ofSeconds(10);
    private static final Duration MARGIN = Duration.ofSeconds(15);
    private static final String WHAT = "the probe of a vPool";
    private static final Pattern RUN = Pattern.compile("[A-Za-z0-9][A-Za-z0-9._-]{0,63}");
    private static final List<String> STEPS = List.of("truncate", "touch", "write");

    private final CommandRunner runner;
    private final Duration stepTimeout;
    private final Duration mountLimit;

    /** As the vendor's own check does, waits 30 s for each step. */
    public VPoolProbe(CommandRunner runner) {
        this(runner, runner.probeTimeouts().scale(Duration.ofSeconds(30)));
    }

    /** @param stepTimeout how long one step may take; at least one second, rounded down to whole seconds */
    public VPoolProbe(CommandRunner runner, Duration stepTimeout) {
        if (stepTimeout.toSeconds() < 1) {
            throw new IllegalArgumentException("the patience is " + stepTimeout + ", expected at least 1 s");
        }
        this.runner = runner;
        this.stepTimeout = stepTimeout;
        this.mountLimit = runner.probeTimeouts().scale(MOUNT_LIMIT);
    }

    /**
     * Tests a vPool on a node. A repeated call in the same step returns the stored result, until {@link #forget} is
     * called.
     *
     * @param run makes the file names unique; may contain letters, digits, {@code .}, {@code _} and {@code -}
     */
    public Reading<VPoolProbeOutcome> probe(Target target, VPool vpool, String run) {
        Files files = files(target, vpool, run);
        Duration deadline =
                stepTimeout.multipliedBy(5).plus(mountLimit.multipliedBy(2)).plus(MARGIN);
        Command command = Command.change(probeId(vpool), script(vpool, files), deadline)
                .describedAsPoll(vpool.name() + " with a test file");
        CommandResult result = runner.run(target, command);
        if (result instanceof TimedOut timedOut) {
            String during = "no step ended for " + timedOut.after().toSeconds() + " s, and none could be killed";
            return new Read<>(new Hung(during, files.both()));
        }
        return Reading.of(result, exited -> new Read<>(outcome(exited, files)));
    }

    /** Discards the stored result, so that the step can test the vPool again. Call it only after a test has ended. */
    public void forget(Target target, VPool vpool) {
        runner.forget(target, probeId(vpool));
    }

    private static String probeId(VPool vpool) {
        return CommandLabel.build("vpool-probe", vpool.name());
    }

    /**
     * Removes this run's probe files from a vPool and checks that they are gone. May be repeated.
     *
     * @return the files that still exist; not read if the vPool is not mounted, because its files are invisible then
     */
    public Reading<List<String>> remove(Target target, VPool vpool, String run) {
        Files files = files(target, vpool, run);
        Duration deadline = stepTimeout.multipliedBy(2).plus(mountLimit).plus(MARGIN);
        String script = Sections.PRELUDE
                + section("mount", mountLimit, "mountpoint", vpool.mount())
                + removal(vpool, files, stepTimeout)
                + Sections.END;
        Command command = Command.change(CommandLabel.build("vpool-remove", vpool.name()), script, deadline)
                .describedAs("Remove the test files from " + vpool.name());
        return Reading.of(runner.run(target, command), VPoolProbe::removed);
    }

    /** The base name and the paths of a probe's two files. */
    private record Files(String name, String raw, String xml) {
        List<String> both() {
            return List.of(raw, xml);
        }
    }

    private static Files files(Target target, VPool vpool, String run) {
        if (!RUN.matcher(run).matches()) {
            throw new IllegalArgumentException("the run is called '%s', expected %s".formatted(run, RUN));
        }
        String name = "quiesce-" + run + "-" + target.node();
        String path = vpool.mount() + "/" + name;
        return new Files(name, path + ".raw", path + ".xml");
    }

    /** Stops at the first failed step, but still removes the files. After a killed step, uses the mount timeout. */
    private String script(VPool vpool, Files files) {
        return Sections.PRELUDE
                + "failed=; step() { [ -z \"$failed\" ] || return 0; section \"$@\"; [ \"$rc\" = 0 ] || failed=$rc; }\n"
                + section("mount", mountLimit, "mountpoint", vpool.mount())
                + "if [ \"$rc\" = 0 ]; then\n"
                + step("truncate", "truncate", "-s", "10G", files.raw())
                + step("touch", "touch", files.xml())
                + step("write", "dd", "if=/dev/zero", "of=" + files.raw(), "bs=4096", "count=16", "conv=notrunc,fsync")
                + section("still", mountLimit, "mountpoint", vpool.mount())
                + "if [ \"$failed\" = 137 ]; then\n"
                + removal(vpool, files, mountLimit)
                + "else\n"
                + removal(vpool, files, stepTimeout)
                + "fi\nfi\n"
                + Sections.END;
    }

    private static String removal(VPool vpool, Files files, Duration limit) {
        return section("remove", limit, "rm", "-f", files.raw(), files.xml())
                + section("left", limit, "find", vpool.mount(), "-maxdepth", "1", "-name", files.name() + ".*");
    }

    private String step(String name, String program, String... arguments) {
        return "step" + section(name, stepTimeout, program, arguments).substring("section".length());
    }

    private static String section(String name, Duration limit, String program, String... arguments) {
        return "section " + name + " timeout -s KILL " + limit.toSeconds() + " " + CommandLine.build(program, arguments)
                + "\n";
    }

    private static VPoolProbeOutcome outcome(Exited exited, Files files) {
        Sections sections = Sections.read(WHAT, exited);
        Section mount = sections.get(WHAT, "mount");
        MountStatus state = NodeProbe.mount(mount);
        if (state != MountStatus.MOUNTED) {
            return state == MountStatus.NOT_MOUNTED ? new NotMounted() : new Stale(message(mount));
        }
        Optional<Section> failed = STEPS.stream()
                .map(name -> sections.get(WHAT, name))
                .filter(section -> !section.ok())
                .findFirst();
        Section listing = sections.get(WHAT, "left");
        List<String> left = listing.ok() ? paths(listing) : files.both(); // if find failed, both may still exist
        if (failed.isPresent()) {
            Section step = failed.get();
            return step.killed() ? new Hung(step.name(), left) : new ProbeStepFailed(step.name(), message(step), left);
        }
        if (NodeProbe.mount(sections.get(WHAT, "still")) != MountStatus.MOUNTED) {
            return new ProbeStepFailed("mountpoint", "it was unmounted during the probe", left);
        }
        return left.isEmpty() ? new Works() : new LeftBehind(left, message(sections.get(WHAT, "remove")));
    }

    private static Reading<List<String>> removed(Exited exited) {
        Sections sections = Sections.read(WHAT, exited);
        Section mount = sections.get(WHAT, "mount");
        Section listing = sections.get(WHAT, "left");
        if (NodeProbe.mount(mount) != MountStatus.MOUNTED) {
            return new NotRead<>("the vPool is not mounted, so its files cannot be listed: " + message(mount), exited);
        }
        return listing.ok()
                ? new Read<>(paths(listing))
                : new NotRead<>("the removal of the files could not be verified: " + message(listing), exited);
    }

    private static String message(Section section) {
        if (section.killed()) {
            return ProbeTimeouts.NO_ANSWER;
        }
        String text = section.text().strip();
        return text.isEmpty() ? "exit code " + section.code() : text;
    }

    private static List<String> paths(Section listing) {
        return listing.lines().stream().filter(line -> line.startsWith("/")).toList();
    }
}
