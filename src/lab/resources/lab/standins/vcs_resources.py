"""What follows from the definition of a group's resources alone. A definition lists them from the bottom up.

The rules follow "Categories of resources" and "About disabling resources" in the VCS Administrator's Guide.
"""
import inferred_vxvm


def operations(kind: str) -> str:
    """The attribute Operations of a type: OnOff, OnOnly, or None for a persistent one."""
    return inferred_vxvm.VCS_OPERATIONS.get(kind, "OnOff")


def can_stop(resource: dict) -> bool:
    return operations(resource["type"]) == "OnOff"


def is_persistent(resource: dict) -> bool:
    return operations(resource["type"]) == "None"


def is_enabled(resource: dict) -> bool:
    return not resource.get("disabled", False)


def has_auto_start(resource: dict) -> bool:
    return resource.get("autoStart", True)


def parents(group: dict, name: str) -> list[dict]:
    return [each for each in group["resources"] if name in each["requires"]]


def with_children(group: dict, names: list[str]) -> list[str]:
    """These resources and all that they need, from the bottom up. A start does not pass through a disabled resource."""
    needed, found = set(names), []
    for each in reversed(group["resources"]):
        if each["name"] in needed and is_enabled(each):
            needed.update(each["requires"])
            found.append(each["name"])
    return found[::-1]


def started_with(group: dict) -> list[str]:
    """The resources that a start of the group brings online, from the bottom up."""
    reached = with_children(group, [each["name"] for each in group["resources"] if not parents(group, each["name"])])
    return with_children(group, [each["name"] for each in group["resources"] if each["name"] in reached and has_auto_start(each)])
