"""Gives the programs of VxVM access to the current cluster, to vxconfigd, and to the wording of their release."""
# Not `signal`: it imports `enum`, which would be a quarter of what a call of these programs costs.
import _signal
import sys
import time

import cvm
import node_state

SLOW_SECONDS = 1

_latest = None


def look():
    """Returns the current cluster, cached until forget(). Loads the clock only if an event is due."""
    global _latest
    if _latest is None:
        found = cvm.Cvm(node_state.read_json(cvm.path()))
        if not found.is_current():
            import cvm_clock

            found = cvm_clock.brought_up_to_now()
        _latest = found
    return _latest


def look_again():
    forget()
    return look()


def forget():
    global _latest
    _latest = None


def act(work):
    """Calls `work` with the current state, under the lock, and saves the consequences. Returns the result of `work`."""
    import cvm_clock

    answer = cvm_clock.act(work)
    forget()
    return answer


def here():
    """Returns the current cluster. Ends the program if its node has just lost power."""
    found = look_again()
    if not found.is_up(node_state.NODE):
        sys.stdout.flush()
        time.sleep(2)
        raise SystemExit(137)
    return found


def ask_vxconfigd():
    """Blocks while vxconfigd hangs. Returns the current cluster; None if vxconfigd is disabled."""
    if node_state.fault("vxconfigd-hangs") is not None:
        for number in (_signal.SIGHUP, _signal.SIGINT, _signal.SIGQUIT, _signal.SIGTERM):
            _signal.signal(number, _signal.SIG_IGN)
        while node_state.fault("vxconfigd-hangs") is not None:
            time.sleep(0.05)
    found = here()
    return None if found.fault(node_state.NODE, "vxconfigd-disabled") is not None else found


def read_configuration():
    """As ask_vxconfigd, but delayed during a reconfiguration, when I/O stands still (section 5.3)."""
    found = ask_vxconfigd()
    if found is None:
        return None
    until = node_state.now() + node_state.imposed(SLOW_SECONDS)
    while found.reconfiguration() is not None and node_state.now() < until:
        time.sleep(max(0.005, min(0.1, until - node_state.now())))
        found = here()
    return found


def split_options(arguments, *with_value):
    """Returns the other arguments, and the value of each of these options that is given."""
    words, values = [], {}
    rest = list(arguments)
    while rest:
        word = rest.pop(0)
        if word in with_value and rest:
            values[word] = rest.pop(0)
        else:
            words.append(word)
    return words, values


def worded(text):
    """Returns a message in the wording of this node's release."""
    wording = node_state.fault("wording")
    if wording is not None and wording.get("style", "primary") == "primary":
        import inferred_vxvm

        for old, new in inferred_vxvm.PRIMARY_WORDS:
            text = text.replace(old, new)
    return text


def wait_while(condition):
    """Polls the cluster until the condition is false."""
    while condition(here()):
        time.sleep(min(0.2, max(0.01, node_state.imposed(0.2))))
