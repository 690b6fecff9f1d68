#!/usr/bin/python3
"""Stand-in for Arakoon: members find each other over TCP, and have a master only with a majority.

They store nothing: the configuration store is a folder on each node. Like releases before 1.8.13, it lacks --node-state.
"""
import argparse
import configparser
import socket
import sys
import time
from pathlib import Path

STORE = Path("/opt/OpenvStorage/config/store")
STORE_URL = "arakoon://config/"
ACCESS_FILE = "/opt/OpenvStorage/config/arakoon_cacc.ini"
ELECTION_SECONDS = 3

Address = tuple[str, int]


class NoMaster(OSError):
    """Too few members have been up for long enough."""


def resolve(config: str) -> Path:
    """Returns the file behind a path or a URL. A URL works only while the store's own cluster has a master."""
    if not config.startswith(STORE_URL):
        return Path(config)
    master(ACCESS_FILE)
    return STORE / config.removeprefix(STORE_URL).partition("?")[0]


def config_of(cluster: str) -> str:
    return ACCESS_FILE if cluster == "config" else f"{STORE_URL}ovs/arakoon/{cluster}/config"


def members(config: str) -> dict[str, Address]:
    ini = configparser.ConfigParser()
    ini.read_string(resolve(config).read_text())
    return {name: (ini[name]["ip"], int(ini[name]["client_port"])) for name in ini["global"]["cluster"].split(",")}


def master_nodes() -> list[str]:
    """Returns the addresses of the nodes with the role master."""
    return [ip for ip, _ in members(ACCESS_FILE).values()]


def votes(member: Address) -> bool:
    try:
        with socket.create_connection(member, timeout=1) as connection:
            connection.settimeout(5)
            return connection.recv(16) == b"voting"
    except OSError:
        return False


def master(config: str) -> str:
    everyone = members(config)
    voters = [name for name, address in everyone.items() if votes(address)]
    if 2 * len(voters) <= len(everyone):
        raise NoMaster("No Master")
    return voters[0]


def serve(port: int) -> None:
    elected_at = time.monotonic() + ELECTION_SECONDS
    with socket.create_server(("", port)) as server:
        while True:
            with server.accept()[0] as connection:
                connection.sendall(b"voting" if time.monotonic() >= elected_at else b"starting")


def main() -> None:
    parser = argparse.ArgumentParser(allow_abbrev=False)
    parser.add_argument("-config", required=True)
    action = parser.add_mutually_exclusive_group(required=True)
    action.add_argument("--node", help="run this member")
    action.add_argument("--who-master", action="store_true")
    arguments = parser.parse_args()
    try:
        if arguments.who_master:
            print(master(arguments.config))
        else:
            serve(members(arguments.config)[arguments.node][1])
    except OSError as error:
        print(f'Fatal error: exception Failure("{error}")', file=sys.stderr)
        sys.exit(2)


if __name__ == "__main__":
    main()
