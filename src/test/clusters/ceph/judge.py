"""What must be true after each procedure, whoever carries it out. The evidence comes from Ceph, the client and the power."""
import json
import time
from collections.abc import Callable, Sequence
from typing import Any, cast

from harness import REBOOTED_ONCE, REPOSITORY, Baseline, ClusterTest, Node, Power, say, wait_for, witness

from .cluster import Ceph, Layout, OsdMap

MAX_PAUSE_SECONDS = 10
# The successor of an MDS must replay its journal, and wait for its clients.
MAX_CEPHFS_PAUSE_SECONDS = 30
# The monitors look for OSDs to mark out every five seconds.
MARK_OUT_SECONDS = 12
PG_LOG = "/var/log/pgs.log"


class CephTest(ClusterTest):
    layout = Layout()
    quiesce_settings = {"quiesce.drain.stuck-after": "90s"}

    def setUp(self) -> None:
        self.ceph = self.use(Ceph, self.layout)
        self.before = cast(Baseline, self.fixtures.installed)

    def remember(self, *expected: str) -> None:
        """From now on the judge compares with this state, instead of the installed one. These facts may differ."""
        self.before = Baseline(self.ceph.state)
        self.before.expected += expected

    def record_answers(self, state: str, *queries: str) -> None:
        if self.fixtures.recording:
            lines = ",\n".join(f"{json.dumps(query)}: {json.dumps(self.ceph.ask(query), separators=(',', ':'))}" for query in queries)
            self.record(REPOSITORY / f"src/test/resources/ceph/answers/states/{state}.json", f"{{\n{lines}\n}}\n")

    def begin_whole(self, with_quiesce: bool = True) -> None:
        if self.ceph.servers_on() != self.ceph.servers:
            self.spoil()
            self.setUp()
        if with_quiesce:
            self.quiesce()
        self.ceph.wait_until_whole()
        with self.must_pass():
            self.ceph.ledger.assert_writes(timeout=120)

    def judge_whole(self, dead_osds: int = 0) -> None:
        self.assertEqual(self.ceph.servers_on(), self.ceph.servers, "hosts are off")
        self.assertEqual(len(self.ceph.running("mon")), len(self.ceph.monitors), "monitors do not run")
        self.assertEqual(self.ceph.lacking(dead_osds), "", "the cluster is not whole")
        self.judge_as_before()

    def judge_as_before(self) -> None:
        self.before.assert_same()
        self.judge_data()

    def judge_data(self) -> None:
        self.judge_monitors()
        for writer in self.ceph.writers.values():
            writer.assert_writes(timeout=120)
        for writer in [*self.ceph.writers.values(), *self.ceph.unlisted]:
            self.ceph.assert_none_lost(writer)

    def judge_monitors(self) -> None:
        assert not self.ceph.crashed("mon"), f"the monitors of {self.ceph.crashed('mon')} have crashed"

    def judge_pauses(self, since: float) -> None:
        for store, writer in self.ceph.writers.items():
            writer.assert_no_pause(since, MAX_CEPHFS_PAUSE_SECONDS if store.endswith("-files") else MAX_PAUSE_SECONDS)

    def judge_service(self, since: float, before: OsdMap) -> None:
        out = {osd for each in self.ceph.osd_maps(before) for osd in each.out}
        assert not out, f"the OSDs {sorted(out)} were marked out"
        self.judge_pauses(since)

    def judge_shutdown(self, procedure: Callable[[], object]) -> None:
        ceph, since = self.ceph, time.time()

        procedure()

        self.assert_power(ceph.servers, since, [Power.HALTED])
        self.assert_power([ceph.clay], since, [])
        for store, writer in ceph.writers.items():
            self.assertEqual(witness.events(ceph.clay, writer.log)[-1].text, "closed", f"the client of {store} was not stopped in order")

    def judge_stop_of_gravel(self, procedure: Callable[[], object]) -> None:
        ceph, since, before = self.ceph, time.time(), self.ceph.osd_map()

        procedure()

        self.assert_power([ceph.gravel], since, [Power.HALTED])
        self.assert_power([*ceph.monitors, ceph.clay], since, [])
        with ceph.impatience():
            time.sleep(MARK_OUT_SECONDS)
        self.judge_service(since, before)

    def judge_refusal(self, runbook: str, **variables: Any) -> str:
        """Returns what the plan says against the run."""
        ceph, since, before = self.ceph, time.time(), self.ceph.osd_map()
        daemons, state = ceph.running("osd") | ceph.running("mon"), Baseline(ceph.state)

        def is_harmed() -> bool:
            return not daemons <= ceph.running("osd") | ceph.running("mon")

        run = self.start(runbook, **variables)
        run.follow(is_harmed, answers={"Task_ResolveFailure": "abandon"}, may_block=True)

        self.assertFalse(is_harmed(), "a daemon was stopped")
        self.assert_power(ceph.nodes, since, [])
        self.assertEqual({osd for each in ceph.osd_maps(before) for osd in each.down}, before.down, "an OSD was down")
        state.assert_same()
        return "\n".join(run.findings("blocks"))

    def judge_roll(self, procedure: Callable[[Callable[[], None]], object], moving_pools: Sequence[int] = (),
                   power: Sequence[Power] = REBOOTED_ONCE) -> None:
        """The procedure must keep calling its argument, which watches the OSDs' processes.

        `moving_pools` are the ids of the pools that the test keeps moving. Their PGs need all their copies, but may be misplaced.
        """
        ceph, before = self.ceph, self.ceph.osd_map()
        processes = {node: node.processes("ceph-osd") for node in ceph.servers}
        stopped: dict[Node, float] = {}

        def watch() -> None:
            now = {node: node.processes("ceph-osd") for node in ceph.servers}
            for node in ceph.servers:
                if processes[node] - now[node]:
                    stopped.setdefault(node, time.time())
            self.judge_one_at_a_time([node for node in ceph.servers if not (now[node] if node in ceph.osds else node.processes("ceph-mon"))])

        pools = " ".join(map(str, moving_pools))
        ceph.observer.run(f"rm -f {PG_LOG}; systemd-run --collect --unit pgs -p StandardOutput=file:{PG_LOG} observe.py pgs {pools}")
        wait_for("the first report on the PGs", lambda: ceph.observer.disk.lines(PG_LOG))
        with ceph.impatience():
            since = time.time()
            procedure(watch)
            ended = self.ended_at()
        ceph.observer.run("systemctl is-active pgs; systemctl stop pgs")

        self.assert_power(ceph.servers, since, power)
        self.assert_power([ceph.clay], since, [])
        self.judge_turns(ceph.osd_maps(before), stopped, ended)
        self.judge_service(since, before)
        self.judge_whole()

    def judge_one_at_a_time(self, down: list[Node]) -> None:
        assert len(down) <= 1, f"too early: {down} were down at the same time"

    def judge_turns(self, maps: list[OsdMap], stopped: dict[Node, float], ended: float) -> None:
        """A turn is over when the host's OSDs are up, and all PGs are clean by reports that are newer than that."""
        osds = self.ceph.osds
        for each in maps:
            self.judge_one_at_a_time([node for node in osds if each.down & osds[node]])
        # Ceph may learn that an OSD has gone only after the boot.
        went = {node: min([stopped[node], *(each.time for each in maps if each.down & osds[node])]) for node in osds}
        looks = [(event.time, json.loads(event.text)) for event in witness.events(self.ceph.observer, PG_LOG)]
        for node in sorted(went, key=went.__getitem__):
            following = min((other for other in went.values() if other > went[node]), default=ended)
            last = [each for each in maps if each.time < following][-1]
            starts = {osd: last.up_from[osd] for osd in osds[node]}
            up = max((each.time for each in maps if each.epoch in starts.values()), default=0)
            assert up > went[node] and not last.down & osds[node], f"too early: the OSDs of {node} were not up yet"
            clean = [at for at, look in looks if up < at < following and look["clean"]
                     and all(look["oldest"].get(str(osd), 0) >= epoch for osd, epoch in starts.items())]
            assert clean, f"too early: the PGs were not clean yet after {node}"
            say(f"{node}: OSDs down for {up - went[node]:.1f} s, PGs clean {clean[0] - up:.1f} s later, "
                f"then {following - clean[0]:.1f} s until the next stop or the end")
