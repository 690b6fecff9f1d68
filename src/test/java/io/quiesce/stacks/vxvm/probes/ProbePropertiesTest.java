package io.quiesce.stacks.vxvm.probes;

import static org.assertj.core.api.Assertions.assertThat;

import io.quiesce.core.command.CommandRunner;
import io.quiesce.core.command.Reading;
import io.quiesce.core.command.ScriptedCommandRunner;
import io.quiesce.core.command.Target;
import io.quiesce.stacks.Noise;
import io.quiesce.stacks.vxvm.Samples;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Seeded properties of each parser, tried through the probe that uses it. */
class ProbePropertiesTest {

    private static final Target N1 = new Target("cvm", "n1");

    enum Probe {
        MEMBER(MemberProbeTest::member, runner -> new MemberProbe(runner).read(N1)),
        GROUPS(MemberProbeTest::member, runner -> new MemberProbe(runner).groups(N1)),
        MEMBERSHIP(MemberProbeTest::member, runner -> new MemberProbe(runner).membership(N1)),
        BLOCKS(MemberProbeTest::member, runner -> new RecoveredBlocks(runner).read(N1)),
        OPEN(OpenVolumesTest::member, runner -> new OpenVolumes(runner).read(N1, group -> false));

        private final Supplier<Framed> output;
        private final Function<CommandRunner, Reading<?>> parser;

        Probe(Supplier<Framed> output, Function<CommandRunner, Reading<?>> parser) {
            this.output = output;
            this.parser = parser;
        }

        Reading<Object> read(String text) {
            return Reading.readable(
                    () -> parser.apply(new ScriptedCommandRunner().when(".*").prints(text))
                            .map(value -> value));
        }

        Reading<Object> read(String section, UnaryOperator<String> change) {
            return read(output.get().rewrite(section, change).text());
        }

        Object expected() {
            return new Reading.Read<>(read(output.get().text()).orElseThrow());
        }
    }

    @ParameterizedTest
    @CsvSource({
        "MEMBER, hostname/nodestate/nidmap/mode/protocol/tasks/ports/fencing/dgs/records/volumes",
        "GROUPS, summary/states/attributes/resources/dependencies/engine",
        "BLOCKS, recovery",
        "OPEN, exports/swaps/loops/mounts/files/primary data"
    })
    void noiseChangesNothing(Probe probe, String sections) {
        Object expected = probe.expected();
        for (String section : sections.split("/")) {
            for (int seed = 0; seed < Noise.SEEDS; seed++) {
                Random random = new Random(seed);
                assertThat(probe.read(section, text -> Noise.add(text, random, Noise.FILLERS, Noise.BANNERS)))
                        .as("%s, seed %d", section, seed)
                        .isEqualTo(expected);
            }
        }
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "nodestate",
                "nidmap",
                "mode",
                "tasks",
                "ports",
                "fencing",
                "summary",
                "states",
                "dependencies",
                "links",
                "types",
                "dgs",
                "records",
                "volumes"
            })
    void aNoticeBeforeTheOutputIsSkippedButAnErrorIsNot(String section) {
        assertThat(Probe.MEMBER.read(section, text -> "Your licence expires soon – call Jörg\n" + text))
                .isEqualTo(Probe.MEMBER.expected());
        assertThat(Probe.MEMBER
                        .read(section, text -> "VxVM ERROR V-5-1-684 IPC failure\n" + text)
                        .asOptional())
                .isEmpty();
    }

    @ParameterizedTest
    @CsvSource({
        "nodestate, \\z, site=east",
        "mode, \\z, site: east",
        "fencing, \\z, Site: east",
        "volumes, \\z, tier=2",
        "nidmap, (?m)$, ' east'",
        "dgs, (?m)$, ' east'",
        "dependencies, (?m)$, ' east'",
        "summary, (?m)(?<=0)$, ' east'"
    })
    void furtherFieldsChangeNothing(String section, String where, String field) {
        assertThat(Probe.MEMBER.read(
                        section, text -> (field.startsWith(" ") ? text.strip() : text).replaceAll(where, field)))
                .isEqualTo(Probe.MEMBER.expected());
    }

    @ParameterizedTest
    @EnumSource
    void outputWithoutItsEndIsNeverRead(Probe probe) {
        String whole = probe.output.get().text().strip();
        Random random = new Random(1);
        for (int i = 0; i < Noise.SEEDS; i++) {
            String cut = whole.substring(0, random.nextInt(whole.length()));
            assertThat(probe.read(cut).asOptional()).as(cut).isEmpty();
        }
    }

    @ParameterizedTest
    @CsvSource({
        "MEMBER, nodestate, leavers[2]=?",
        "MEMBER, nidmap, serverE 4 4 Joi",
        "MEMBER, mode, mode: ?",
        "MEMBER, tasks, 7 - RDWRBACK/R ?%",
        "MEMBER, ports, Port u gen ? membership 01",
        "MEMBER, fencing, node 2 in state ?",
        "GROUPS, summary, A  serverC RUNNING ?",
        "GROUPS, states, cvm State ?",
        "GROUPS, attributes, ? Frozen global 1",
        "GROUPS, resources, ora_db Flags ?",
        "GROUPS, dependencies, ora_sg cvm online ?",
        "BLOCKS, recovery, vol rawvol ?",
        "OPEN, dgs, 'rawdg enabled,sha'",
        "OPEN, records, v rawvol ?",
        "OPEN, volumes, Volume: ?",
        "OPEN, mounts, /dev/vx/dsk/mysharedg/drlvol ?",
        "OPEN, exports, /data ?",
        "OPEN, swaps, /data/swap ?",
        "OPEN, loops, /dev/loop7: ?",
        "OPEN, files, p?"
    })
    void anUnreadableRowThatCouldDecideIsNeverSkipped(Probe probe, String section, String row) {
        for (int seed = 0; seed < Noise.SEEDS; seed++) {
            Random random = new Random(seed);
            Reading<Object> read = probe.read(section, text -> {
                List<String> lines = new ArrayList<>(text.lines().toList());
                lines.add(random.nextInt(lines.size() + 1), row);
                return Noise.add(String.join("\n", lines), random, Noise.FILLERS, Noise.BANNERS);
            });
            assertThat(read.asOptional()).as("seed %d", seed).isEmpty();
        }
    }

    @Test
    void noiseChangesNoProgramOfAGroup() {
        Noise.assertIgnored(Samples.RESOURCES, text -> GroupPrograms.parse(Samples.lines(text)));
    }
}
