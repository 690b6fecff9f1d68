"""A host's BMC. It speaks IPMI through OpenIPMI's simulator, and the part of Redfish (DMTF DSP0266) that controls power."""
import base64
import json
import secrets
import socketserver
import ssl
import subprocess
import threading
from collections.abc import Callable, Mapping
from functools import partial
from http.server import BaseHTTPRequestHandler
from typing import Any

from . import network
from .disk import Disk
from .host import Host
from .image import BASE
from .kernel import confined
from .machine import FILES

SERVICE = "/redfish/v1"
SESSIONS = f"{SERVICE}/SessionService/Sessions"
SYSTEMS = f"{SERVICE}/Systems"
SYSTEM = f"{SYSTEMS}/1"
RESET = f"{SYSTEM}/Actions/ComputerSystem.Reset"

IPMI_CONFIGURATION = """name "bmc"
set_working_mc 0x20
startlan 1
  addr {bmc.address} 623
  priv_limit admin
  allowed_auths_admin md5
  guid {guid}
endlan
chassis_control "/chassis.sh {port}"
user 2 true "{bmc.user}" "{bmc.password}" admin 30 md5
"""
IPMI_COMMANDS = """mc_setbmc 0x20
mc_add 0x20 0 no-device-sdrs 0x23 9 8 0x9f 0x1291 0xf02
sel_enable 0x20 1000 0x0a
mc_enable 0x20
"""


class Bmc:
    user = "admin"
    password = "bmc-secret"
    cipher_suite = 3

    def __init__(self, host: Host) -> None:
        self.host = host
        self.address = network.listen_on(100 + host.number)
        self.certificate = network.certificate(self.address)
        self.sessions: set[str] = set()
        self.resets: dict[str, list[Callable[[], None]]] = {
            "On": [host.power_on],
            "ForceOff": [host.cut_power],
            "ForceRestart": [host.cut_power, host.power_on],
            "GracefulShutdown": [host.press_power_button],
        }
        chassis = _Server(("127.0.0.1", 0), partial(_Chassis, self))
        self._servers = [chassis, self._redfish_server()]
        for server in self._servers:
            threading.Thread(target=server.serve_forever, daemon=True).start()
        self._disk = Disk(BASE.layers())
        self._simulator = self._start_simulator(chassis.server_address[1])

    def _redfish_server(self) -> "_Server":
        tls = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
        tls.load_cert_chain(self.certificate, self.certificate.with_suffix(".key"))
        server = _Server((self.address, 443), partial(_Redfish, self))
        server.socket = tls.wrap_socket(server.socket, server_side=True, do_handshake_on_connect=False)
        return server

    def _start_simulator(self, port: int) -> subprocess.Popen[bytes]:
        self._disk.write("/lan.conf", IPMI_CONFIGURATION.format(bmc=self, port=port, guid=secrets.token_hex(16)))
        self._disk.write("/commands", IPMI_COMMANDS)
        self._disk.copy(FILES / "chassis.sh", "/chassis.sh")
        return subprocess.Popen([*confined(), "chroot", self._disk.root, "ipmi_sim", "-n", "-c", "/lan.conf", "-f", "/commands",
                                 "-s", "/tmp"], stdout=subprocess.DEVNULL)

    def reset(self, kind: str) -> bool:
        """Returns whether the request applies: a host that is off can only be powered on."""
        if kind != "On" and not self.host.is_on():
            return False
        for action in self.resets[kind]:
            action()
        return True

    def discard(self) -> None:
        self._simulator.kill()
        self._simulator.wait()
        for server in self._servers:
            server.shutdown()
            server.server_close()
        self._disk.discard()


class _Server(socketserver.ThreadingTCPServer):
    allow_reuse_address = True


class _Handler(socketserver.StreamRequestHandler):
    timeout = 60

    def __init__(self, bmc: Bmc, *arguments: Any) -> None:
        self.bmc = bmc
        super().__init__(*arguments)


class _Chassis(_Handler):
    RESETS = {"set power 1": "On", "set power 0": "ForceOff", "set reset 1": "ForceRestart", "set shutdown 1": "GracefulShutdown"}

    def handle(self) -> None:
        request = self.rfile.readline().decode().strip()
        if request == "get power":
            self.wfile.write(b"power:%d\n" % self.bmc.host.is_on())
        elif request in self.RESETS:
            self.bmc.reset(self.RESETS[request])


class _Redfish(_Handler, BaseHTTPRequestHandler):
    protocol_version = "HTTP/1.1"

    def do_GET(self) -> None:
        path = self.path.rstrip("/")
        resources: dict[str, dict[str, Any]] = {
            SERVICE: {"RedfishVersion": "1.8.0", "Systems": {"@odata.id": SYSTEMS}, "Links": {"Sessions": {"@odata.id": SESSIONS}}},
            SYSTEMS: {"Members@odata.count": 1, "Members": [{"@odata.id": SYSTEM}]},
            SYSTEM: {"Id": "1", "PowerState": "On" if self.bmc.host.is_on() else "Off", "Actions": {
                "#ComputerSystem.Reset": {"target": RESET, "ResetType@Redfish.AllowableValues": list(self.bmc.resets)}}},
        }
        if path != SERVICE and not self._is_logged_in():
            self._refuse(401, "NoValidSession")
        elif path in resources:
            self._answer(200, {"@odata.id": path, **resources[path]})
        else:
            self._refuse(404, "ResourceMissingAtURI")

    def do_POST(self) -> None:
        body = json.loads(self.rfile.read(int(self.headers["Content-Length"])))
        if self.path == SESSIONS and (body.get("UserName"), body.get("Password")) == (Bmc.user, Bmc.password):
            token = secrets.token_hex()
            self.bmc.sessions.add(token)
            self._answer(201, {"Id": token}, {"X-Auth-Token": token, "Location": f"{SESSIONS}/{token}"})
        elif not self._is_logged_in():
            self._refuse(401, "NoValidSession")
        elif self.path != RESET:
            self._refuse(404, "ResourceMissingAtURI")
        elif body.get("ResetType") not in self.bmc.resets:
            self._refuse(400, "ActionParameterValueNotInList")
        elif self.bmc.reset(body["ResetType"]):
            self._answer(204)
        else:
            self._refuse(409, "PropertyValueConflict")

    def do_DELETE(self) -> None:
        if self._is_logged_in():
            self.bmc.sessions.discard(self.path.removeprefix(f"{SESSIONS}/"))
            self._answer(204)
        else:
            self._refuse(401, "NoValidSession")

    def _is_logged_in(self) -> bool:
        basic = "Basic " + base64.b64encode(f"{Bmc.user}:{Bmc.password}".encode()).decode()
        return self.headers["Authorization"] == basic or self.headers["X-Auth-Token"] in self.bmc.sessions

    def _refuse(self, status: int, code: str) -> None:
        self._answer(status, {"error": {"code": f"Base.1.8.{code}", "message": code}})

    def _answer(self, status: int, body: object = None, headers: Mapping[str, str] = {}) -> None:
        content = json.dumps(body).encode() if body else b""
        self.send_response_only(status)
        usual = {"Content-Type": "application/json", "Content-Length": str(len(content)), "Connection": "close"}
        for name, value in {**usual, **headers}.items():
            self.send_header(name, value)
        self.end_headers()
        self.wfile.write(content)
