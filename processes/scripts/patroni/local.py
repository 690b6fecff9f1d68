# The Patroni of this host: its configuration, its unit, its PostgreSQL and its way to the REST APIs.
# uses: script.py systemd_unit.py
import base64
import functools
import http.client
import json
import os
import pwd
import re
import ssl
from typing import Any, Optional, Tuple
from urllib.parse import urlsplit

from script import Unknown, call, run
from systemd_unit import Unit, read

USUAL_FILES = ["/etc/patroni/config.yml", "/etc/patroni/patroni.yml", "/etc/patroni.yml"]
_FILES = os.environ.get("QUIESCE_FACT_PATRONICONFIG", "").splitlines() or USUAL_FILES
UNIT = os.environ.get("QUIESCE_FACT_PATRONIUNIT", "patroni")
ETCD_UNIT = os.environ.get("QUIESCE_FACT_ETCDUNIT", "etcd")
NODE = os.environ.get("QUIESCE_NODE", "this host")
# From another host, a node without Patroni looks like one whose Patroni has died. So the inventory has to tell them apart.
ETCD_ONLY = [words[0] for words in map(str.split, os.environ.get("QUIESCE_NODES", "").splitlines()) if "etcd-only" in "".join(words[2:]).split(",")]
SERVICE = Unit(UNIT)


def read_yaml(file: str) -> Any:
    # not at the top: a host with only etcd may lack PyYAML
    import yaml  # type: ignore
    try:
        return yaml.safe_load(read(file)) or {}
    except yaml.YAMLError as error:
        # the whole message quotes the line, which may hold a password
        mark = getattr(error, "problem_mark", None)
        raise Unknown(f"{file} is not valid YAML" + (f" in line {mark.line + 1}." if mark else "."))


def _merge(config: Any, more: Any) -> None:
    for key, value in more.items():
        if isinstance(value, dict) and isinstance(config.get(key), dict):
            _merge(config[key], value)
        else:
            config[key] = value


def _configuration() -> Any:
    """As in Patroni, it is a file or a directory of files, and the daemon's variables override it."""
    config: Any = {}
    files = [file for file in _FILES if os.path.exists(file)][:1]
    if files and os.path.isdir(files[0]):
        files = [os.path.join(files[0], name) for name in sorted(os.listdir(files[0])) if name.endswith((".yml", ".yaml"))]
    for file in files:
        _merge(config, read_yaml(file))
    for variable, value in SERVICE.environment().items():
        if variable.startswith("PATRONI_") and value:
            section, _, key = variable[len("PATRONI_"):].lower().partition("_")
            if section in ("restapi", "ctl") and key in ("username", "password"):
                _merge(config, {section: {"authentication": {key: value}}})
            else:
                _merge(config, {section: {key: value} if key else value})
    return config


CONFIG = _configuration()
_API, _CTL, _POSTGRESQL = (CONFIG.get(section) or {} for section in ("restapi", "ctl", "postgresql"))
NAME = str(CONFIG.get("name") or _POSTGRESQL.get("name") or "")
URL = "{}://{}".format("https" if _API.get("certfile") else "http", _API.get("connect_address") or _API.get("listen"))


def _require(key: str, value: Any) -> Any:
    if not value:
        raise Unknown(f"Patroni's setting {key} is neither in {' or '.join(_FILES)}, nor in the variables of the unit {UNIT}. "
                      "Check the facts patroniConfig and patroniUnit.")
    return value


def require_configuration() -> None:
    _require("restapi.listen", _API)
    _require("name", NAME)


def has_only_etcd() -> bool:
    """A missing configuration alone proves nothing, because a fact may be wrong."""
    if SERVICE.runs() or (_API and NODE not in ETCD_ONLY):
        return False
    return call("pgrep", "-x", "patroni|postgres|postmaster").returncode == 1 and (NODE in ETCD_ONLY or Unit(ETCD_UNIT).exists())


def is_on(settings: Any, key: str) -> bool:
    word = str(settings.get(key) or "off").lower()
    if word not in ("on", "true", "yes", "1", "off", "false", "no", "0"):
        raise Unknown(f"Patroni's setting {key} is '{settings[key]}', expected true or false.")
    return word in ("on", "true", "yes", "1")


@functools.lru_cache()
def _context(cacert: Optional[str], cert: Optional[str], key: Optional[str], password: Any, insecure: bool) -> ssl.SSLContext:
    try:
        context = ssl.create_default_context(cafile=cacert)
        if cert:
            context.load_cert_chain(cert, key, str(password or ""))
    except OSError as error:
        raise OSError(f"cannot load {', '.join(filter(None, (cacert, cert, key)))}: {error}")
    # what ctl.insecure means to patronictl
    context.check_hostname = not insecure
    if insecure and not cert:
        context.verify_mode = ssl.CERT_NONE
    return context


def request(url: str, tls: Any, method: str = "GET", body: Any = None, login: Any = None, seconds: float = 2) -> Tuple[int, str]:
    """Returns the status and the text of the answer. Without an answer the status is 0, and the text says why."""
    headers = {"Content-Type": "application/json"}
    if login:
        headers["Authorization"] = "Basic " + base64.b64encode("{username}:{password}".format(**login).encode()).decode()
    parts = urlsplit(url)
    try:
        connection = http.client.HTTPConnection(parts.netloc, timeout=seconds)
        if parts.scheme == "https":
            context = _context(*map(tls.get, ("cacert", "cert", "key", "key_password", "insecure")))
            connection = http.client.HTTPSConnection(parts.netloc, timeout=seconds, context=context)
        try:
            connection.request(method, url.split(parts.netloc, 1)[1], None if body is None else json.dumps(body), headers)
            answer = connection.getresponse()
            return answer.status, answer.read().decode(errors="replace")
        finally:
            connection.close()
    except (OSError, http.client.HTTPException) as error:
        return 0, str(error)


def _tls() -> Any:
    client = _API if not _CTL.get("certfile") and str(_API.get("verify_client")).lower() in ("required", "optional") else _CTL
    return {"cacert": _CTL.get("cacert") or _API.get("cafile"), "insecure": is_on(_CTL, "insecure"),
            "cert": client.get("certfile"), "key": client.get("keyfile"), "key_password": client.get("keyfile_password")}


def describe(url: str, status: int, text: str) -> str:
    return f"{url} answers {status}: {text[:200]}" if status else f"{url} does not answer: {text}"


def fetch(url: str) -> Any:
    """Patroni also describes itself in an answer with the status 503."""
    status, text = request(url, _tls())
    if status not in (200, 503) or not text.startswith("{"):
        raise Unknown(f"Patroni at {describe(url, status, text)}.")
    return json.loads(text)


def get(url: str) -> Optional[Any]:
    try:
        return fetch(url)
    except Unknown:
        return None


def send(method: str, url: str, body: Any, seconds: float = 120) -> Tuple[int, str]:
    return request(url, _tls(), method, body, _CTL.get("authentication") or _API.get("authentication"), seconds)


def change_settings(settings: Any) -> None:
    status, text = send("PATCH", URL + "/config", settings, 30)
    if status != 200:
        raise Unknown(f"Patroni did not change the settings of the cluster. {describe(URL, status, text)}.")


def start_patroni() -> None:
    run("systemctl", "start", UNIT)


def start() -> str:
    if has_only_etcd():
        # etcd is only ready once a quorum runs
        run("systemctl", "start", "--no-block", ETCD_UNIT)
        return "Started etcd. This host has no Patroni."
    start_patroni()
    return "Patroni runs."


def _pg_ctl() -> Tuple[str, ...]:
    """Without bin_dir, Patroni searches a PATH that need not be root's. PostgreSQL notes where it was started from."""
    data = _require("postgresql.data_dir", _POSTGRESQL.get("data_dir"))
    try:
        owner = pwd.getpwuid(os.stat(data).st_uid).pw_name
    except (OSError, KeyError) as error:
        raise Unknown(f"The owner of the data directory {data} cannot be found: {error}.")
    folder = _POSTGRESQL.get("bin_dir") or os.path.dirname(re.split(' "|\n', read(os.path.join(data, "postmaster.opts")))[0])
    program = _POSTGRESQL.get("bin_pg_ctl") or (_POSTGRESQL.get("bin_name") or {}).get("pg_ctl") or "pg_ctl"
    return "runuser", "-u", owner, "--", os.path.join(folder, program), "-D", data


def postgresql_runs() -> bool:
    result = call(*_pg_ctl(), "status")
    running, not_running = 0, 3
    if result.returncode not in (running, not_running):
        raise Unknown(f"pg_ctl cannot be used to stop PostgreSQL: {(result.stderr or result.stdout).strip()}.")
    return result.returncode == running


def stop_postgresql() -> None:
    """A paused Patroni leaves PostgreSQL running, even when it is stopped itself."""
    if postgresql_runs():
        run(*_pg_ctl(), "-m", "fast", "-t", "540", "-w", "stop")
