"""The package of the last release, built from the clone's history."""
import shutil
from pathlib import Path

from harness import REPOSITORY, HarnessError, image, sandbox
from harness.machine import attempt, execute

VERSION = "1.4.0"
COMMIT = "bbfcd05229290c7d5c0c65d6bc2f9fa7afe58ea8"


def package() -> Path:
    return image.cached(f"quiesce-{VERSION}.deb", _build)


def _build(target: Path) -> None:
    for program, provider in {"git": "git", "javac": "openjdk-25-jdk-headless", "mvn": "maven"}.items():
        if not shutil.which(program):
            raise HarnessError(f"missing: {program}, to build release {VERSION}: apt install {provider}")
    source, archive = target.with_suffix(".source"), target.with_suffix(".tar")
    export = attempt(["git", "-C", REPOSITORY, "archive", "--output", archive, COMMIT])
    if export.code != 0:
        raise HarnessError(f"missing: release {VERSION} in the clone's history; try git fetch --unshallow\n{export.err}")
    source.mkdir()
    execute("tar", "-xf", archive, "-C", source)
    sandbox.execute_online("env", "--chdir", source, "mvn", "--batch-mode", "--quiet", "-Pdeb", "-Dmaven.test.skip", "package")
    (source / "target/quiesce.deb").rename(target)
