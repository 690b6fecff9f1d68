"""Stands in for Ceph's Python library. It answers from recordings, logs each request, and keeps the record and noout."""
import json
import os
import pathlib
import time

STATE, ANSWERS = pathlib.Path(os.environ["PATH"]), pathlib.Path(os.environ["ANSWERS"])


def log(line):
    with (STATE / "requests").open("a") as file:
        print(line, file=file)


class Error(Exception):
    pass


class Rados:
    def __init__(self, conffile):
        self.keys, self.noout, self.active = {}, [], "basalt"
        self.has_reports = not (STATE / "old-reports").exists()

    def conf_parse_env(self):
        pass

    def connect(self):
        log("connect")
        if (STATE / "no-key").exists():
            raise PermissionError()

    def mon_command(self, text, _):
        if (STATE / "broken").exists():
            raise Error("RADOS connection was shutdown")
        return self._answer("mon", json.loads(text))

    def osd_command(self, number, text, _):
        return self._answer("osd.%d" % number, json.loads(text))

    def mgr_command(self, text, _):
        if (STATE / "no-manager").exists():
            time.sleep(60)
        return self._answer("mgr", json.loads(text))

    def _answer(self, daemon, request):
        assert request.pop("format") == "json"
        prefix = request.pop("prefix")
        log(f"{daemon} {prefix} {json.dumps(request, sort_keys=True)}")
        if prefix == "config-key set":
            self.keys[request["key"]] = request["val"]
        elif prefix == "osd set-group":
            self.noout = request["who"]
        elif prefix == "flush_pg_stats":
            self.has_reports = True
        elif prefix == "mgr fail":
            self.active = "slate"
        elif prefix == "osd ok-to-stop" and len(request["ids"]) > 2:
            return -16, (ANSWERS / "osd-ok-to-stop.json").read_bytes(), "unsafe to stop osd(s) at this time"
        elif prefix != "mds ok-to-stop":
            return 0, json.dumps(self._query(" ".join([prefix] + request.get("dumpcontents", [])))).encode(), ""
        return 0, b"", ""

    def _query(self, query):
        if query == "config-key dump":
            return self.keys
        if query == "osd ok-to-stop":
            return {"ok_to_stop": True}
        found = json.loads((ANSWERS / (query.replace("_brief", "").replace(" ", "-") + ".json")).read_text())
        if query == "mgr dump":
            found["active_name"] = self.active
        if query == "pg dump pgs" and not self.has_reports:
            found["pg_stats"][0]["reported_epoch"] = 1
        for osd in found["osds"] if query == "osd dump" else ():
            osd["state"] += ["noout"] * (f"osd.{osd['osd']}" in self.noout)
        return found
