"""Hosts, network, BMCs and the product, for the tests of all stacks. ../README.md shows how a stack uses them."""
from .ansible import Playbook
from .api import APPROVAL, Api, Run
from .case import REBOOTED_ONCE, ClusterTest, SeededTest
from .cluster import Cluster, Node
from .errors import HarnessError, expect, wait_for
from .host import Host, Power, power_off
from .image import Image
from .machine import REPOSITORY, Result, say
from .quiesce import Quiesce
from .state import Baseline, units
from .witness import Event, Writer

__all__ = [
    "APPROVAL", "REBOOTED_ONCE", "REPOSITORY", "Api", "Baseline", "Cluster", "ClusterTest", "Event", "HarnessError", "Host", "Image", "Node",
    "Playbook", "Power", "Quiesce", "Result", "Run", "SeededTest", "Writer", "expect", "power_off", "say", "units", "wait_for",
]
