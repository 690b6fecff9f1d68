"""arakoon -config <file or URL>. --who-master prints the leader of a database (field notes 3.3).
--node-state <member> prints a member's state as in the recorded outputs; era A lacks this option."""
import inferred
import node_state
import paths
import services
import store
from exits import fail


def main(program, arguments):
    config = None
    for index, argument in enumerate(arguments):
        if argument in ("-config", "--config") and index + 1 < len(arguments):
            config = arguments[index + 1]
    asks_state = "--node-state" in arguments
    if asks_state and node_state.definition()["era"] == "A":
        return fail("arakoon: unknown option '--node-state'.\n", 2)
    if not asks_state and "--who-master" not in arguments or config is None:
        return fail("arakoon: only --who-master and --node-state <member> with -config <file> are pretended here\n")
    try:
        lines = read_config(config).splitlines()
    except (OSError, paths.Outside, store.NoFile):
        return fail(inferred.ARAKOON_CONFIG_MISSING % config, inferred.ARAKOON_FAILED_CODE)
    except store.NoMaster:
        # The store is an Arakoon cluster itself, and answers as one without a master.
        return no_master("config")
    database = next((line.partition("=")[2].strip() for line in lines if line.startswith("cluster_id")), "")
    if asks_state:
        return state(arguments[arguments.index("--node-state") + 1], database)
    return who_master(database)


def who_master(database):
    leader = services.look().arakoon_master(database)
    if leader is None:
        return no_master(database)
    print(node_state.definition(leader)["machineId"])
    return 0


def state(member, database):
    node = next((each["name"] for each in node_state.cluster()["nodes"] if each["machineId"] == member), None)
    if node not in services.look().arakoon_nodes(database):
        return fail('Fatal error: exception Failure("%s is not known in config")\n' % member, inferred.ARAKOON_FAILED_CODE)
    member_state = services.look().member_state(node, database)
    if member_state is None:
        refused = 'Unix.Unix_error(Unix.ECONNREFUSED, "connect", "")\n'
        return fail("arakoon: main: Failed to connect to (127.0.0.1,26400): %sFatal error: exception %s" % (refused, refused), inferred.ARAKOON_FAILED_CODE)
    print(member_state)
    return 0


def read_config(config):
    """Reads the configuration of an Arakoon cluster from a file or from the configuration store."""
    if config.startswith(store.PREFIX):
        if services.look().arakoon_master("config") is None:
            raise store.NoMaster(store.NO_MASTER)
        found = store.value(config)
        if found is None:
            raise store.NoFile(config)
        return found
    with open(paths.locate(config)) as file:
        return file.read()


def no_master(database):
    alive = services.look().arakoon_alive(database)
    return fail('Fatal error: exception Failure("%s")\n' % ("No Master" if alive else "too many nodes down"), inferred.ARAKOON_FAILED_CODE)
