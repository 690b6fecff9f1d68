"""Applies and saves all events that are due: settle.py <cluster directory>.

Updates the state and effects of any stack. For Open vStorage that covers services, uploads and virtual machines,
including the guests of a host that is off. Takes the pace from LAB_PACE.
"""
import os
import sys

sys.dont_write_bytecode = sys.pycache_prefix is None
HERE = os.path.dirname(os.path.abspath(__file__))


def main():
    if len(sys.argv) != 2:
        sys.stderr.write("usage: settle.py <cluster directory>\n")
        return 2
    os.environ["LAB_CLUSTER_DIR"] = os.path.abspath(sys.argv[1])
    os.environ.pop("LAB_NODE_DIR", None)
    os.environ.pop("LAB_NODE", None)
    sys.path.insert(0, os.path.join(HERE, "standins"))
    return settle()


def settle():
    import node_state

    if node_state.is_vxvm():
        import vx_programs

        vx_programs.look()
        return 0
    if node_state.has_plain_hosts():
        import host_units

        host_units.stack_class().look()
        return 0
    import virsh
    import volumes

    for name in node_state.nodes():
        with virsh.CurrentDomains(name):
            pass
    with volumes.Volumes():
        return 0


if __name__ == "__main__":
    sys.exit(main())
