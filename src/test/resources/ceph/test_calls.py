"""Runs whole scripts. Their PATH holds only a shell, `timeout` and the stand-ins that a test writes."""
import os
import pathlib
import shutil
import subprocess
import sys
import tempfile
import unittest

from bed import HERE, KINDS, SCRIPTS

NO_KEY = "echo '[errno 13] RADOS permission denied (error connecting to the cluster)' >&2; exit 13"
# Answers queries, keeps the record, and accepts each other change without any effect.
CEPH = """shift 2
case "$1 $2" in
  "config-key set") printf %s "$4" | sed 's/"/\\\\"/g; s|.*|{"quiesce/before":"&"}|' > "$PATH/record" ;;
  "config-key dump") cat "$PATH/record" ;;
  "status -f") cat "$ANSWERS/status.json" ;;
  "node ls"|"osd dump"|"fs dump") cat "$ANSWERS/$1-$2.json" ;;
esac"""


class Host(unittest.TestCase):
    def setUp(self):
        self.bin = pathlib.Path(tempfile.mkdtemp())
        self.addCleanup(shutil.rmtree, str(self.bin))
        for program in ("sh", "timeout", "cat", "sed"):
            os.symlink(shutil.which(program), str(self.bin / program))
        (self.bin / "record").write_text("{}")

    def install(self, program, body):
        (self.bin / program).write_text(f"#!/bin/sh\n{body}\n")
        (self.bin / program).chmod(0o755)

    def call(self, name, *arguments):
        done = subprocess.run([sys.executable, "-BS", str(SCRIPTS / name), *arguments], stdout=subprocess.PIPE,
                              stderr=subprocess.DEVNULL,
                              env={"PATH": str(self.bin), "ANSWERS": str(HERE / "answers"), **KINDS}, universal_newlines=True)
        return done.returncode, done.stdout


class Calls(Host):
    def test_a_host_without_ceph_or_without_the_key_says_not_here(self):
        self.assertEqual(self.call("set-noout.py")[0], 69)
        self.install("ceph", NO_KEY)
        self.assertEqual(self.call("check-quorum.py")[0], 69)

    def test_cephadm_without_the_library_serves_all_queries_with_one_more_container(self):
        self.install("ceph", f'[ -n "$INSIDE" ] || {{ {NO_KEY}; }}\n{CEPH}')
        self.install("cephadm", 'echo Inferring fsid >&2; echo "$1" >> "$PATH/starts"; shift 2; INSIDE=1 "$@"')

        self.assertEqual(self.call("check-quorum.py")[0], 0)
        self.assertEqual((self.bin / "starts").read_text(), "shell\n" * 2)

    def test_a_long_answer_arrives_although_ceph_makes_its_error_pipe_non_blocking(self):
        self.install("ceph", f"""{sys.executable} -S -c 'import os; os.set_blocking(2, False); print(" " * 3000000)'\n{CEPH}""")

        self.assertEqual(self.call("check-health.py")[0], 0)

    def test_inf_and_nan_in_an_answer_are_read_and_texts_stay_as_they_are(self):
        self.install("ceph", r"""printf %s '{"scores":[inf,-nan,-inf,nan],"health":{"checks":{"X":{"muted":false,
            "severity":"HEALTH_WARN","summary":{"count":inf,"message":"pool \"a:inf,\" is nan"}}}}}'""")

        code, out = self.call("check-health.py")

        self.assertEqual(code, 1, out)
        self.assertIn('object: X: pool "a:inf," is nan\n', out)

    def test_no_quorum_is_critical(self):
        self.install("ceph", "echo timed out >&2; exit 1")

        code, out = self.call("check-quorum.py")

        self.assertEqual(code, 2)
        self.assertIn("remedy: ceph-restart\n", out)

    def test_what_is_not_understood_is_unknown(self):
        for body in ("echo HEALTH_OK", "echo '{}'", "exit 124", "exit 22"):
            self.install("ceph", body)
            self.assertEqual(self.call("check-health.py")[0], 3, body)

    def test_an_osd_that_refuses_a_question_is_named_with_cephs_error(self):
        self.install("ceph", f'[ "$3" != tell ] || {{ echo "Error EACCES: access denied" >&2; exit 13; }}\n{CEPH}')
        (self.bin / "record").write_text(r'{"quiesce/before": "{\"format\":1,\"shutdown\":true,\"epoch\":38}"}')

        for name in ("check-data.py", "check-osds-back.py"):
            self.assertRegex(self.call(name)[1], "object: osd.0: .*EACCES: access denied")

    def test_a_change_that_is_accepted_and_has_no_effect_fails(self):
        self.install("ceph", CEPH)

        for call in (["set-noout.py"], ["set-host-noout.py", "gravel"]):
            code, out = self.call(*call)
            self.assertEqual(code, 1)
            self.assertIn("noout is not set", out)

    def test_a_daemon_that_keeps_running_fails_the_stop(self):
        self.install("systemctl", '[ "$1" != show ] || cat "$ANSWERS/systemctl-show-cephadm.txt"')

        self.assertEqual(self.call("stop-daemons.py", "osd"), (1, "osd.0 did not stop.\n"))
        self.assertEqual(self.call("stop-daemons.py")[0], 1)

    def test_nothing_is_started_under_a_disabled_target(self):
        target = "Id=ceph-a5b6987d-f939-4458-b913-b6e9e5d8fd64.target\\nActiveState=inactive\\nUnitFileState=disabled"
        self.install("systemctl", f"""[ "$1" = show ] || echo "$1" >> "$PATH/starts"
            sed s/=active/=inactive/ "$ANSWERS/systemctl-show-cephadm.txt"; printf '\\n\\n{target}\\n'""")

        self.assertEqual(self.call("start-daemons.py", "mon,osd")[0], 1)
        self.assertFalse((self.bin / "starts").exists())

    def test_only_the_start_of_a_host_needs_neither_quorum_nor_a_known_name(self):
        self.install("ceph", CEPH)
        self.assertEqual([self.call("check-host.py", *words.split())[0] for words in ("gravel", "clay", "--start clay")], [0, 3, 0])

        self.install("ceph", "echo timed out >&2; exit 1")
        self.assertEqual([self.call("check-host.py", *words.split())[0] for words in ("gravel", "--start gravel")], [3, 0])
