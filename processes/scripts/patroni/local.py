# The Patroni of this host: its configuration, its unit, its PostgreSQL and its way to the REST APIs.
# uses: script.py
import base64
import http.client
import json
import os
import pwd
import ssl
import urllib.error
import urllib.request
from typing import Any, Optional, Tuple

import yaml  # type: ignore

from script import FAILED, call, finish, run

USUAL_FILES = ["/etc/patroni/config.yml", "/etc/patroni/patroni.yml", "/etc/patroni.yml"]
UNIT = os.environ.get("QUIESCE_FACT_PATRONIUNIT", "patroni")


def _configuration() -> Any:
    files = os.environ.get("QUIESCE_FACT_PATRONICONFIG", "").splitlines() or USUAL_FILES
    for file in files:
        if os.path.isfile(file):
            with open(file, "rb") as text:
                return yaml.safe_load(text)
    finish(FAILED, f"Patroni's configuration is not in {' or '.join(files)}. Name its file in the fact patroniConfig.")


CONFIG = _configuration()
NAME = CONFIG["name"]
_API = CONFIG["restapi"]
_CTL = CONFIG.get("ctl") or {}
URL = "{}://{}".format("https" if _API.get("certfile") else "http", _API.get("connect_address") or _API["listen"])


def request(url: str, tls: Any, method: str = "GET", body: Any = None, login: Any = None, seconds: float = 2) -> Tuple[int, str]:
    """Returns the status and the text of the answer. The status is 0 if there is no answer."""
    handlers: list = [urllib.request.ProxyHandler({})]
    if url.startswith("https:"):
        context = ssl.create_default_context(cafile=tls.get("cacert"))
        if tls.get("cert"):
            context.load_cert_chain(tls["cert"], tls.get("key"))
        handlers.append(urllib.request.HTTPSHandler(context=context))
    headers = {"Content-Type": "application/json"}
    if login:
        headers["Authorization"] = "Basic " + base64.b64encode("{username}:{password}".format(**login).encode()).decode()
    data = None if body is None else json.dumps(body).encode()
    try:
        with urllib.request.build_opener(*handlers).open(urllib.request.Request(url, data, headers, method=method), timeout=seconds) as answer:
            return answer.status, answer.read().decode(errors="replace")
    except urllib.error.HTTPError as refusal:
        return refusal.code, refusal.read().decode(errors="replace")
    except (OSError, http.client.HTTPException) as error:
        return 0, str(error)


def _tls() -> Any:
    return {"cacert": _CTL.get("cacert") or _API.get("cafile"), "cert": _CTL.get("certfile"), "key": _CTL.get("keyfile")}


def get(url: str) -> Optional[Any]:
    """Patroni also describes itself in an answer with the status 503."""
    status, text = request(url, _tls())
    return json.loads(text) if status in (200, 503) and text.startswith("{") else None


def send(method: str, url: str, body: Any) -> Tuple[int, str]:
    return request(url, _tls(), method, body, _CTL.get("authentication") or _API.get("authentication"), 120)


def change_settings(settings: Any) -> None:
    status, text = send("PATCH", URL + "/config", settings)
    if status != 200:
        finish(FAILED, f"Patroni did not change the settings of the cluster: {text}")


def start_patroni() -> None:
    run("systemctl", "start", UNIT)


def stop_postgresql() -> None:
    """A paused Patroni leaves PostgreSQL running, even when it is stopped itself."""
    data = CONFIG["postgresql"]["data_dir"]
    owner = pwd.getpwuid(os.stat(data).st_uid).pw_name
    pg_ctl = ("runuser", "-u", owner, "--", os.path.join(CONFIG["postgresql"].get("bin_dir") or "", "pg_ctl"), "-D", data)
    not_running = 3
    if call(*pg_ctl, "status").returncode != not_running:
        run(*pg_ctl, "-m", "fast", "-t", "540", "-w", "stop")
