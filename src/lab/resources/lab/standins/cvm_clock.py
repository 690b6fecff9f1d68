"""Replays the events of a VxVM cluster since the last look, in order: changes of power.json and faults.json, timers,
and their consequences (reference vxvm.md, sections 1.1 to 1.4 and 5).

There is one reconfiguration at a time. A leave that waits for volumes to close does not block the others.
"""
import cvm
import cvm_faults
import gab_ports
import inferred_vxvm
import node_state
import vcs
from cvm import ABORTING, JOINING, MEMBER, OUT
from cvm_changes import JOIN_SECONDS, MOVE_SECONDS, RECONFIGURATION_SECONDS, RECOVERY_IN_PROGRESS
from timeline import NEVER, replay

# From power-on until VCS is started, where it is.
ENGINE_SECONDS = 8


def brought_up_to_now():
    """Applies all due events under the cluster's lock, saves the state and returns it."""
    with node_state.Lock():
        found = Clock(node_state.read_json(cvm.path()))
        if not found.is_current():
            found.advance()
            found.write()
        return found


def act(work):
    """Calls `work` with the current state, under the lock, and saves the consequences. Returns the result of `work`."""
    with node_state.Lock():
        found = brought_up_to_now()
        found.at = max(found.at, node_state.now())
        answer = work(found)
        due = found.settle()
        found.saved["next"] = None if due == NEVER else due
        found.write()
    return answer


class Clock(cvm_faults.Faults, vcs.Vcs):
    # Bringing it up to now

    def advance(self):
        seen = node_state.signatures()
        now = node_state.now()
        self.at = min(self.at, now)
        due = replay(self, seen, now)
        self.saved["next"] = None if due == NEVER else due

    def write(self):
        import vx_files

        self.saved["at"] = self.at
        node_state.write_json(cvm.path(), self.saved)
        for node in node_state.nodes():
            vx_files.write(self, node)
        self.switch_off_crashed()

    def power_events(self, node, now):
        """Returns the new events in a node's power.json. The others see the shutdown of a member as a crash."""
        known = self.node(node)
        power = node_state.power(node)
        changed = node_state.changed_at(node, "power.json", now)
        times = [(power.get("offAt"), self.cut), (power.get("bootedAt"), self._boot)]
        found = sorted(((moment, change) for moment, change in times if isinstance(moment, (int, float)) and moment > known["last"]), key=lambda each: each[0])
        is_on = power.get("power") == "on"
        runs = found[-1][1] == self._boot if found else known["up"]
        if is_on and not known["up"] and known.get("crashed") and not found:
            # A fault has cut its power, and the lab has not noticed yet.
            return []
        if is_on != runs:
            # Somebody wrote the file without saying when.
            found.append((max(changed, known["last"]), self._boot if is_on else self.cut))
        return [(max(moment, self.at), lambda moment=moment, change=change: change(node, moment)) for moment, change in found]

    # A node's power

    def cut(self, node, moment):
        known = self.node(node)
        known["last"] = max(known["last"], moment)
        if not known["up"]:
            return
        ports = gab_ports.open_ports(self, node)
        if ports:
            self.tell("panic", ports, node)
        known["up"] = False
        lost = self.lose(node)
        self.saved["processes"] = [each for each in self.saved["processes"] if each["node"] != node]
        for each in self.saved["applications"].values():
            each[node] = {"state": "stopped", "at": None}
        self._forget_waiting(node)
        known.update({"cvm": OUT, "leave": None, "engineStartsAt": None, "engineAwaitsSeed": False, "cfs": False})
        if node in self.saved["members"]:
            self._remove_at_once("crash", node, lost)
        elif self.reconfiguration() is not None and self.reconfiguration()["node"] == node and self.reconfiguration()["kind"] == "join":
            self.saved["reconfiguration"] = None
        self.engine_lost(node)

    def _boot(self, node, moment):
        known = self.node(node)
        known.update({"up": True, "bootedAt": self.at, "last": max(known["last"], moment), "reason": None, "awaitsSeed": True})
        known.pop("crashed", None)
        if cvm.has_vcs():
            known["engine"] = cvm.EXITED
            if node_state.cluster().get("autoStart"):
                known["engineStartsAt"] = self.in_a_while(ENGINE_SECONDS)
        if self.seeded() or sum(map(self.is_up, node_state.nodes())) >= gab_ports.nodes_to_seed(node):
            self.seed("seeded", node)

    def seed(self, effect: str, node: str) -> None:
        """Admits all nodes that are up to GAB's membership. Only the first seed of a cluster is an effect."""
        if not self.seeded():
            self.tell(effect, node, node)
        for known in self.saved["nodes"].values():
            known["awaitsSeed"] = False
            if known.pop("engineAwaitsSeed", False):
                known["engineStartsAt"] = self.in_a_while(vcs.ENGINE_START_SECONDS)

    def _forget_waiting(self, node):
        self.saved["queue"] = [each for each in self.saved["queue"] if each["node"] != node or each["kind"] == "crash"]

    def _remove_at_once(self, kind, node, lost):
        """Queues the removal of a lost node ahead of everything else. Cancels its running join or leave."""
        self._forget_waiting(node)
        for name in lost:
            self.needs_resync(name, node)
        entry = {"kind": kind, "node": node}
        running = self.reconfiguration()
        if running is not None and running["node"] == node and running["kind"] in ("leave", "join"):
            self.saved["reconfiguration"] = None
        self.saved["queue"].insert(0, entry)

    # Requests of people and of VCS

    def leave(self, node, by):
        known = self.node(node)
        if known["cvm"] != MEMBER or known["leave"] is not None:
            return
        known["leave"] = {"by": by, "since": self.at}
        self.saved["queue"].append({"kind": "leave", "node": node})
        self.tell("leave begun", node, node)
        self.reopened_by_leave(node)

    def abort(self, node):
        known = self.node(node)
        if known["cvm"] != MEMBER:
            return
        known.update({"cvm": ABORTING, "leave": None})
        lost = self.lose(node)
        for process in [each for each in self.processes(node) if each["volume"] or each["files"]]:
            self.end_process(process)
        self.check_mounts(node)
        self._remove_at_once("abort", node, lost)

    def join(self, node, by):
        """Begins a join. Returns why it is refused at once, or None."""
        known = self.node(node)
        if known["cvm"] != OUT:
            return None
        self.tell("join begun", node, node)
        # The others have not yet taken out what is left of it.
        refused = RECOVERY_IN_PROGRESS if node in self.saved["members"] else self.join_refusal(node)
        if refused is not None:
            self._refuse_join(node, refused)
            return refused
        known.update({"cvm": JOINING, "joinBy": by})
        self.saved["queue"].append({"kind": "join", "node": node})
        return None

    def _refuse_join(self, node, reason):
        self.node(node).update({"cvm": OUT, "reason": reason})
        self.tell("join refused", node, node)

    def move_master(self, to):
        """Begins to move the master. Returns False if the cluster is busy."""
        if self.reconfiguration() is not None or any(each["kind"] != "leave" for each in self.saved["queue"]) or self.is_busy():
            return False
        self._begin({"kind": "move", "node": to}, MOVE_SECONDS)
        return True

    # The clock

    def settle(self):
        """Applies all events that are due at this moment. Returns the time of the next one."""
        while self._step():
            pass
        due = []
        running = self.reconfiguration()
        if running is not None and running["endsAt"] is not None:
            due.append(running["endsAt"])
        due += [each["endsAt"] for each in self.saved["volumes"].values() if each["endsAt"] is not None]
        due += [each["at"] for states in self.saved["applications"].values() for each in states.values() if each["at"] is not None]
        due += [each["engineStartsAt"] for each in self.saved["nodes"].values() if each["engineStartsAt"] is not None]
        due += self.faults_due() + self.operations_due()
        return min(due, default=NEVER)

    def _step(self):
        running = self.reconfiguration()
        if running is not None and running["endsAt"] is not None and running["endsAt"] <= self.at:
            self._end_reconfiguration()
            return True
        if self._begin_next():
            return True
        for name, record in list(self.saved["volumes"].items()):
            if record["endsAt"] is not None and record["endsAt"] <= self.at:
                self.end_resync(name)
                return True
        for name, states in self.saved["applications"].items():
            for node, record in states.items():
                if record["at"] is not None and record["at"] <= self.at:
                    self._application_stopped(name, node)
                    return True
        for node, known in self.saved["nodes"].items():
            if known["engineStartsAt"] is not None and known["engineStartsAt"] <= self.at:
                if node in self.seeded():
                    self.start_engine(node)
                else:
                    known.update({"engineStartsAt": None, "engineAwaitsSeed": True})
                return True
        return self.step_faults() or self.step_operations()

    def _application_stopped(self, name, node):
        self.saved["applications"][name][node]["at"] = None
        for process in self.processes_of(node, name):
            self.end_process(process, by_itself=True)

    # Reconfigurations

    def _begin_next(self):
        running = self.reconfiguration()
        queue = self.saved["queue"]
        if running is not None and running["kind"] != "foreign":
            return False
        for entry in queue:
            if entry["kind"] == "leave" and self.open_volumes(entry["node"]):
                continue
            if running is not None and not self._goes_first(entry, running):
                continue
            queue.remove(entry)
            if running is not None:
                left = None if running["endsAt"] is None else running["endsAt"] - self.at
                queue.insert(0, {"kind": "foreign", "node": running["node"], "left": left, "tooLate": running["tooLate"], "joiner": running["joiner"]})
            self._begin(entry, JOIN_SECONDS if entry["kind"] == "join" else RECONFIGURATION_SECONDS)
            return True
        return False

    def _goes_first(self, entry, running):
        """The removal of a dead node interrupts another reconfiguration, as does a leave that is too far advanced to be suspended."""
        return entry["kind"] in ("crash", "abort") or (entry["kind"] == "leave" and bool(running["tooLate"]))

    def _begin(self, entry, seconds):
        self.saved["seqnum"] += inferred_vxvm.SEQNUM_STEP
        ends = self.in_a_while(seconds)
        if entry["kind"] == "foreign":
            ends = None if entry["left"] is None else self.at + entry["left"]
        self.saved["reconfiguration"] = {**entry, "begun": self.at, "endsAt": ends}

    def _end_reconfiguration(self):
        running = self.saved["reconfiguration"]
        self.saved["reconfiguration"] = None
        node = running["node"]
        {"leave": self._left, "join": self._joined, "crash": self._removed, "abort": self._removed, "move": self._moved, "foreign": lambda node: None}[running["kind"]](node)
        if self.master() is None:
            self.stop_resyncs()
        elif self.reconfiguration() is None:
            for name, record in list(self.saved["volumes"].items()):
                if record["state"] == "NEEDSYNC":
                    self.begin_resync(name)

    def _left(self, node):
        known = self.node(node)
        by = (known["leave"] or {}).get("by")
        known.update({"cvm": OUT, "leave": None})
        self._give_reason(node, "user initiated stop")
        self.saved["members"].remove(node)
        self.tell("left cluster", node, node)
        self._membership_changed()
        self.elect()
        self.resync_by_fault()
        self.cluster_left(node, expected=by == "vcs")

    def _give_reason(self, node, reason):
        stale = self.parameters(node, "stale-reason")
        if stale is None or stale.get("until") != "kept":
            self.node(node)["reason"] = reason

    def _removed(self, node):
        known = self.node(node)
        if known["cvm"] == ABORTING:
            known["cvm"] = OUT
            self._give_reason(node, "user initiated abort")
        self.saved["members"].remove(node)
        self.tell("left cluster uncleanly", node, node)
        self._membership_changed()
        self.elect()
        self.cluster_left(node, expected=False)
        if not known["up"]:
            self.fail_over(node)

    def _joined(self, node):
        known = self.node(node)
        refused = self.join_refusal(node)
        if refused is not None:
            self._refuse_join(node, refused)
            self.cluster_joined(node, False)
            return
        known["nid"] = self.free_number()
        self.saved["members"].append(node)
        known.update({"cvm": MEMBER, "cfs": True, "joinedAt": self.at})
        self.tell("joined cluster", node, node)
        self._membership_changed()
        self.elect()
        self.cluster_joined(node, True)

    def _moved(self, node):
        if self.node(node)["cvm"] == MEMBER and self.is_up(node):
            self.saved["master"] = node
            self.tell("master moved", node, node)

    def _membership_changed(self):
        self.saved["generation"] += 3
        for port in "fmuvwy":
            self.saved["generations"][port] = self.saved["generation"]
