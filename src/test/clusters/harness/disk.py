"""A writable layer on an image."""
import os
import shutil
import tempfile
from collections.abc import Sequence
from pathlib import Path

from . import sandbox
from .errors import HarnessError
from .machine import execute

MAX_SYMLINKS = 40


class Disk:
    """The files of a host. They can be read and written whether the host is on or off."""

    def __init__(self, layers: Sequence[Path]) -> None:
        self._folder = Path(tempfile.mkdtemp(prefix="disk-", dir=sandbox.current().folder))
        self.root, self._changes, work = (self._folder / name for name in ("root", "changes", "work"))
        for folder in self.root, self._changes, work:
            folder.mkdir()
        # With "volatile", a host's sync does not flush the machine's disk.
        options = f"lowerdir={':'.join(map(str, layers))},upperdir={self._changes},workdir={work},volatile"
        execute("mount", "-t", "overlay", "-o", options, "overlay", self.root)

    def path(self, path: str) -> Path:
        """Where the harness finds a file. Links are followed as the host would, so /var/run is not the machine's."""
        found, rest, links = self.root, list(Path(path).parts), 0
        while rest:
            part = rest.pop(0)
            if part.startswith("/"):
                found = self.root
            elif part == "..":
                found = found if found == self.root else found.parent
            elif (found / part).is_symlink():
                rest[:0] = (found / part).readlink().parts
                if (links := links + 1) > MAX_SYMLINKS:
                    raise HarnessError(f"{path} leads through more than {MAX_SYMLINKS} links")
            else:
                found /= part
        return found

    def read(self, path: str) -> str:
        return self.path(path).read_text(errors="replace")

    def lines(self, path: str) -> list[str]:
        """The complete lines of a log, which need not exist yet."""
        return self.read(path).split("\n")[:-1] if self.path(path).exists() else []

    def write(self, path: str, content: str | bytes, mode: int = 0o644, owner: str = "root") -> None:
        """Replaces a file in one step, and creates the folders above it."""
        target = self.path(path)
        target.parent.mkdir(parents=True, exist_ok=True)
        accounts = {fields[0]: fields for fields in (line.split(":") for line in self.lines("/etc/passwd"))}
        with tempfile.NamedTemporaryFile(prefix=".", dir=target.parent, delete=False) as file:
            file.write(content.encode() if isinstance(content, str) else content)
        os.chown(file.name, int(accounts[owner][2]), int(accounts[owner][3]))
        os.chmod(file.name, mode)
        os.replace(file.name, target)

    def copy(self, source: Path, path: str, mode: int | None = None) -> None:
        """Copies a file or the content of a folder. Without a mode, executable files stay executable."""
        if source.is_dir():
            for entry in source.iterdir():
                self.copy(entry, f"{path}/{entry.name}", mode)
        else:
            self.write(path, source.read_bytes(), mode or (0o755 if os.access(source, os.X_OK) else 0o644))

    def link(self, path: str, target: str) -> None:
        link = self.path(os.path.dirname(path)) / os.path.basename(path)
        link.parent.mkdir(parents=True, exist_ok=True)
        link.unlink(missing_ok=True)
        link.symlink_to(target)

    def discard(self, keep_changes_as: Path | None = None) -> None:
        execute("umount", "--lazy", self.root)
        if keep_changes_as:
            self._changes.rename(keep_changes_as)
        shutil.rmtree(self._folder)
