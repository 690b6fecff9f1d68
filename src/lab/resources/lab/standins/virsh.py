"""virsh: libvirt 9.0.0 on systemd nodes, 1.2.2 on upstart nodes.

Copies the recorded outputs virsh-list-*, virsh-domstate-*, virsh-dominfo, virsh-shutdown*, virsh-destroy-*, virsh-start*,
virsh-suspend and virsh-list-daemon-down; the 1.2.2 dialect is the field notes' section 4. `shutdown` only asks: the guest goes
off later, or never. At a boot libvirt starts what is marked for it before the vPools are mounted, which fails (vd#84).
"""
import errno
import os
import sys

import inferred
import mounts
import node_state
import services
from domains import OFF, PAUSED, RUNNING, SAVED, Domains, disks
from exits import fail


class CurrentDomains(Domains):
    """The virtual machines after all events that were due, such as the end of a guest's shutdown."""

    def load(self):
        services.forget()
        services.declared(self.node)
        super().load()
        for domain in self.all:
            self.settle(domain, node_state.now())


def start_obstacle(domain):
    """Returns why a machine cannot start; None if all its disks can be opened."""
    for vpool, path in disks(domain):
        if not mounts.is_mounted(vpool):
            return "Failed to open file '%s': No such file or directory" % path
        if mounts.is_stale(vpool):
            return "Failed to open file '%s': %s" % (path, os.strerror(errno.ENOTCONN))
    import volumes

    with volumes.Volumes() as looked:
        for name, volume in looked.volumes.items():
            if volume["devicename"][1:-4] in domain["disks"] and (looked.is_halted(name) or looked.is_not_running(name)):
                return inferred.VIRSH_IO_ERROR % ("/mnt/%s%s" % (volume["vpool"], volume["devicename"]))
    return None


def quoted(name):
    return "'%s'" % name if node_state.is_systemd() else name


def error(text):
    print()
    return fail(text)


def no_domain(name):
    return error("error: failed to get domain '%s'\n" % name if node_state.is_systemd() else inferred.VIRSH_OLD_NO_DOMAIN % (name, name))


def list_domains(options):
    names = autostart_option = False
    everything = "--all" in options
    wanted = set()
    for option in options:
        if option == "--name":
            names = True
        elif option.startswith("--state-"):
            wanted.add({"running": RUNNING, "paused": PAUSED, "shutoff": OFF}.get(option[8:], option[8:]))
        elif option == "--inactive":
            wanted.add(OFF)
        elif option in ("--autostart", "--no-autostart"):
            autostart_option = option
        elif option not in ("--all", "--table", "--persistent"):
            return error("error: command 'list' doesn't support option %s\n" % option)
    with CurrentDomains() as domains:
        shown = [d for d in domains.ordered() if (d["state"] in wanted if wanted else everything or d["state"] != OFF)]
        if autostart_option:
            shown = [d for d in shown if d["autostart"] == (autostart_option == "--autostart")]
        if names:
            for domain in shown:
                print(domain["name"])
            print()
            return 0
        rows = [("-" if d["id"] is None else str(d["id"]), d["name"], d["state"]) for d in shown]
    return print_table(rows)


def print_table(rows):
    if not node_state.is_systemd():
        print(inferred.VIRSH_OLD_LIST % ("Id", "Name", "State"))
        print("-" * 52)
        for row in rows:
            print(inferred.VIRSH_OLD_LIST % row)
    else:
        grid = [("Id", "Name", "State")] + rows
        widths = [max(len(row[i]) for row in grid) for i in range(3)]
        for number, row in enumerate(grid):
            print((" " + "".join(row[i].ljust(widths[i] + 3) for i in range(3))).rstrip())
            if number == 0:
                print("-" * (sum(widths) + 9))
    print()
    return 0


def domstate(domains, domain, name, options):
    print(domain["state"] + (" (%s)" % domain["reason"] if "--reason" in options else ""))
    print()
    return 0


def dominfo(domains, domain, name, options):
    persistent = not domains.is_transient(domain)
    rows = [
        ("Id", "-" if domain["id"] is None else domain["id"]), ("Name", domain["name"]), ("UUID", domain["uuid"]), ("OS Type", "hvm"),
        ("State", domain["state"]), ("CPU(s)", domain["vcpus"]), ("CPU time", "3.4s"), ("Max memory", "%d KiB" % domain["memoryKiB"]),
        ("Used memory", "%d KiB" % domain["memoryKiB"]), ("Persistent", "yes" if persistent else "no"),
        ("Autostart", "enable" if persistent and domain["autostart"] else "disable"),
        ("Managed save", "yes" if domain["reason"] == SAVED else "no"), ("Security model", "none"), ("Security DOI", "0"),
    ]
    if domain["state"] == OFF:
        rows = [row for row in rows if row[0] != "CPU time"]
    for label, value in rows:
        print("%-15s %s" % (label + ":", value))
    print()
    return 0


def dumpxml(domains, domain, name, options):
    print(definition(domain))
    return 0


def definition(domain):
    """Returns libvirt's XML, with only the parts that are read."""
    devices = domain.get("devices") or "".join(
        "    <disk type='file' device='disk'>\n      <source file='%s'/>\n      <target dev='vd%s' bus='virtio'/>\n    </disk>\n"
        % (path, chr(ord("a") + index)) for index, (_, path) in enumerate(disks(domain)))
    return "<domain type='kvm'>\n  <name>%s</name>\n  <uuid>%s</uuid>\n  <devices>\n%s  </devices>\n</domain>\n" % (
        domain["name"], domain["uuid"], devices)


def printed(element, indent="    "):
    """Formats an element as libvirt does: one on each line, with single quotes."""
    from xml.sax.saxutils import escape

    start = indent + "<" + element.tag + "".join(" %s='%s'" % (name, escape(value, {"'": "&apos;"})) for name, value in element.items())
    children = "".join(printed(child, indent + "  ") for child in element)
    return "%s>\n%s%s</%s>\n" % (start, children, indent, element.tag) if children else start + "/>\n"


def definition_file(domain):
    return "%s/etc/libvirt/qemu/%s.xml" % (node_state.ROOT, domain["name"])


def define():
    """Defines a new guest from standard input. Without a UUID it gets a new one, as with virt-install --import."""
    import uuid
    from xml.etree import ElementTree

    try:
        root = ElementTree.fromstring(sys.stdin.read())
    except ElementTree.ParseError as fault:
        return error("error: Failed to define domain from /dev/stdin\nerror: %s\n" % fault)
    name = root.findtext("name", "")
    with CurrentDomains() as domains:
        if not name or "/" in name or domains.named(name) is not None:
            return error("error: Failed to define domain from /dev/stdin\nerror: the name '%s' is invalid or in use\n" % name)
        domain = {
            "name": name, "id": None, "uuid": root.findtext("uuid") or str(uuid.uuid4()), "state": OFF, "reason": "unknown",
            "autostart": False, "memoryKiB": 2097152, "vcpus": 2, "offAt": None,
            "disks": [os.path.basename(source.get("file", ""))[:-4] for source in root.findall("devices/disk//source")],
            "devices": "".join(map(printed, root.findall("devices/disk")))}
        domains.all.append(domain)
        domains.changed = True
        node_state.write_text(definition_file(domain), definition(domain))
    node_state.effect("vm defined", name)
    print("Domain %s defined from /dev/stdin\n" % quoted(name))
    return 0


def undefine(domains, domain, name, options):
    if domain["state"] != OFF:
        return error("error: this stand-in undefines only a domain that is shut off\n")
    domains.all.remove(domain)
    domains.changed = True
    os.remove(definition_file(domain))
    node_state.effect("vm undefined", domain["name"])
    print("Domain %s has been undefined\n" % quoted(name))
    return 0


def not_running(verb, name):
    return error("error: Failed to %s domain %s\nerror: Requested operation is not valid: domain is not running\n" % (verb, quoted(name)))


def shutdown(domains, domain, name, options):
    if domain["state"] != RUNNING:
        return not_running("shutdown", name)
    if domain.get("offAt") is None:
        slow = node_state.fault("slow-vm-shutdown")
        seconds = float(slow.get("seconds", 60)) if slow is not None else domain.get("shutdownSeconds", 5)
        domain["offAt"] = node_state.now() + node_state.imposed(seconds)
    domains.changed = True
    node_state.effect("vm shutdown asked", domain["name"])
    print("Domain %s is being shutdown\n" % quoted(name))
    return 0


def destroy(domains, domain, name, options):
    if domain["state"] == OFF:
        return not_running("destroy", name)
    domains.off(domain, "destroyed", "vm destroyed", None)
    print("Domain %s destroyed\n" % quoted(name))
    return 0


def wait_for_disks(name):
    with CurrentDomains() as domains:
        domain = domains.named(name)
    # Not under the lock: a hung mount holds up whoever looks at it.
    for vpool, _ in disks(domain) if domain is not None else ():
        mounts.wait_if_hung(vpool)


def start(domains, domain, name, options):
    if domain["state"] != OFF:
        return error("error: Domain is already active\n")
    why = start_obstacle(domain)
    if why is not None:
        return error("error: Failed to start domain %s\nerror: %s\n" % (quoted(name), why))
    domains.on(domain)
    print("Domain %s started\n" % quoted(name))
    return 0


def suspend(domains, domain, name, options):
    if domain["state"] != RUNNING:
        return not_running("suspend", name)
    domain.update({"state": PAUSED, "reason": "user"})
    domains.changed = True
    node_state.effect("vm paused", domain["name"])
    print("Domain %s suspended\n" % quoted(name))
    return 0


def resume(domains, domain, name, options):
    if domain["state"] != PAUSED:
        return not_running("resume", name)
    domain.update({"state": RUNNING, "reason": "unpaused"})
    domains.changed = True
    node_state.effect("vm resumed", domain["name"])
    print("Domain %s resumed\n" % quoted(name))
    return 0


def autostart(domains, domain, name, options):
    domain["autostart"] = "--disable" not in options
    domains.changed = True
    node_state.effect("vm autostart " + ("on" if domain["autostart"] else "off"), domain["name"])
    word = "" if domain["autostart"] else "un"
    print("Domain %s %smarked as autostarted\n" % (quoted(name), word))
    return 0


ON_A_DOMAIN = {"dominfo": dominfo, "dumpxml": dumpxml, "undefine": undefine,
               "shutdown": shutdown, "destroy": destroy, "start": start, "suspend": suspend, "resume": resume, "domstate": domstate, "autostart": autostart}


def main(program, arguments):
    if node_state.has_plain_hosts():
        import host_tools

        return host_tools.main(program, arguments)
    uri = "qemu:///system"
    rest = list(arguments)
    while rest and rest[0].startswith("-"):
        option = rest.pop(0)
        if option in ("-c", "--connect") and rest:
            uri = rest.pop(0)
        elif option.startswith("--connect="):
            uri = option[10:]
        elif option in ("-v", "-V", "--version"):
            print("9.0.0" if node_state.is_systemd() else "1.2.2")
            return 0
    if not rest:
        return fail("error: this stand-in has no interactive terminal\n")
    return run_command(uri, rest[0], rest[1:])


def run_command(uri, command, rest):
    libvirt = "libvirtd" if node_state.is_systemd() else "libvirt-bin"
    if not services.is_running(libvirt):
        if node_state.is_systemd():
            return error("error: failed to connect to the hypervisor\nerror: Failed to connect socket to '/var/run/libvirt/libvirt-sock': No such file or directory\n")
        return error(inferred.VIRSH_OLD_CONNECT)
    if uri not in ("qemu:///system", "qemu:///session"):
        return error("error: failed to connect to the hypervisor\nerror: no connection driver available for %s\n" % uri)
    if command == "uri":
        print(uri + "\n")
        return 0
    if command == "version":
        version = "9.0.0" if node_state.is_systemd() else "1.2.2"
        print("Compiled against library: libvirt %s\nUsing library: libvirt %s\n" % (version, version))
        return 0
    if command == "list":
        return list_domains(rest)
    if command == "pool-dumpxml" and rest:
        return error("error: failed to get pool '%s'\nerror: Storage pool not found: no storage pool with matching name '%s'\n" % (rest[0], rest[0]))
    if command == "define":
        return define() if rest == ["/dev/stdin"] else error("error: this stand-in defines a domain only from /dev/stdin\n")
    return run_on_domain(command, rest)


def run_on_domain(command, rest):
    operands = [each for each in rest if not each.startswith("-")]
    options = [each for each in rest if each.startswith("-")]
    for option in options:
        if option.startswith("--domain="):
            operands.insert(0, option[9:])
    if command not in ON_A_DOMAIN:
        return error("error: unknown command: '%s'\n" % command)
    if not operands:
        return error("error: command '%s' requires <domain> option\n" % command)
    name = operands[0]
    if command == "start":
        wait_for_disks(name)
    with CurrentDomains() as domains:
        domain = domains.named(name)
        return no_domain(name) if domain is None else ON_A_DOMAIN[command](domains, domain, name, options)
