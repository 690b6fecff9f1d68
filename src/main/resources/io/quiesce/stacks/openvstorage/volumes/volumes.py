# What Quiesce asks of the volumedrivers of one node. Python 2.7 and 3, sent on standard input:
#   python2.7 - <action> <request as JSON>
# Actions: list, leftovers (read only); begin, poll, end (a flush by snapshots whose name the caller gives); restart.
# Prints one JSON object a line and {"end": <lines>} at last; a fault of one volume never hides another.
#
# A client passes each question on to the volume's owner and waits for it without a limit. No signal ends such a call.
# So child processes ask. One that stays silent for too long is ended, and only its volume is not known.
import json
import os
import re
import select
import signal
import sys
from xml.etree import ElementTree

# whatever a native module prints goes to standard error, so that standard output is ours alone
answers = os.fdopen(os.dup(1), 'w')
os.dup2(2, 1)

action = sys.argv[1]
request = json.loads(sys.argv[2])
snapshot = str(request.get('snapshot', ''))
prefix = str(request.get('prefix', ''))
excepted = set(request.get('except', []))
expected = request.get('expect', [])  # volume ids, or 'all'
lines = 0

PATIENCE = request['patience']  # seconds for the owner of a volume to say how it is
WORK = 6 * PATIENCE  # for what the owner then does
CONNECT = 3 * PATIENCE  # for the client itself, which may wait for members of Arakoon that hang
CALLERS = 8  # that ask at the same time once an owner has stayed silent, since it may own many more
SILENT = PATIENCE / 2.0 / CALLERS  # for one more volume whose owner stays silent


def now():
    """Seconds that no change of the clock moves; Python 2.7 has no other."""
    return os.times()[4]


limit = now() + request['seconds']  # later with each volume to ask about, as long as the caller waits
latest = now() + request['longest']


def say(**fields):
    global lines
    answers.write(json.dumps(fields, separators=(',', ':'), sort_keys=True) + '\n')
    answers.flush()
    lines += 1


def text(fault):
    try:
        said = str(fault)
    except UnicodeError:
        said = repr(fault)
    return said.decode('utf-8', 'replace') if isinstance(said, bytes) else said


def kind(fault):
    name, said = type(fault).__name__, text(fault)
    if name == 'ClusterNotReachableException':
        return 'volumedriver-down'
    if name == 'NodeNotReachableException' or 'failed to send XMLRPC request' in said:
        return 'owner-down'
    if name == 'MaxRedirectsExceededException':
        return 'unreachable'
    if name == 'PreviousSnapshotNotOnBackendException' or 'Last snapshot not on backend' in said:
        return 'retry'
    if name == 'VolumeRestartInProgressException':
        return 'retry'
    if name == 'VolumeHaltedException':
        return 'halted'
    if name == 'ObjectNotFoundException':
        return 'gone'
    return 'error'


def why(fault):
    return {'exc': type(fault).__name__, 'msg': text(fault).strip()[:300]}


def ours(client, volume):
    return sorted(str(s) for s in client.list_snapshots(volume) if prefix and str(s).startswith(prefix))


def begin(client, volume):
    if snapshot in client.list_snapshots(volume):
        return {'state': 'begun'}
    try:
        client.create_snapshot(volume, snapshot)
        return {'state': 'begun'}
    except Exception as fault:
        answer = dict(why(fault), state=kind(fault))
    if answer['state'] == 'error':
        # the generic fault hides both "the name exists" and "halted": look which
        if snapshot in client.list_snapshots(volume):
            return {'state': 'begun'}
        if client.info_volume(volume).halted:
            answer['state'] = 'halted'
    return answer


def poll(client, volume):
    try:
        made = client.info_snapshot(volume, snapshot)
    except Exception as fault:
        if type(fault).__name__ != 'SnapshotNotFoundException':
            raise
        return begin(client, volume) if request.get('begin') else {'state': 'missing'}
    if made.in_backend:
        return {'state': 'flushed'}
    stored = getattr(made, 'stored', None)
    return {'state': 'pending'} if stored is None else {'state': 'pending', 'bytes': int(stored)}


def of_run(client, volume):
    """The snapshot of the flush, and those that the run made before it on battery."""
    return [name for name in client.list_snapshots(volume) if name == snapshot or name.startswith(snapshot + '.early-')]


def end(client, volume):
    names = of_run(client, volume)
    for name in names:
        try:
            client.delete_snapshot(volume, name)
        except Exception as fault:
            if type(fault).__name__ != 'SnapshotNotFoundException':
                return dict(why(fault), state='left')
    return {'state': 'left' if names and of_run(client, volume) else 'cleaned'}


def metadata_servers(info):
    """The addresses of a volume's metadata servers, the master first. Other kinds of metadata backend have none."""
    config = getattr(info, 'metadata_backend_config', None)
    return [str(server.address()) for server in config.node_configs()] if hasattr(config, 'node_configs') else []


def show(client, volume, info):
    answer = {
        'state': 'halted' if info.halted else 'present',
        'dtl': str(info.failover_mode),
        'mds': metadata_servers(info),
        'size': int(info.volume_size),
        'snapshots': []}
    try:
        answer['snapshots'] = ours(client, volume)
    except Exception as fault:
        answer.update(why(fault))
    return answer


def busy(client, volume):
    """Whether the last snapshot, whoever made it, is still on its way. A volume that stops now may not start again."""
    names = client.list_snapshots(volume)
    return bool(names) and not client.info_snapshot(volume, names[-1]).in_backend


def restart(client, volume):
    """Starts a volume that its owner does not run. Without force the owner refuses where writes could be lost."""
    try:
        client.info_volume(volume)
        return {'state': 'running'}
    except Exception as fault:
        if kind(fault) != 'unreachable':
            raise
    client.restart_object(volume, False)
    return {'state': 'present'}


def owned(client, volume, info):
    if action == 'list':
        return show(client, volume, info)
    if action == 'leftovers':
        return {'state': 'pending' if busy(client, volume) else 'present', 'snapshots': ours(client, volume)}
    if action == 'end':
        return end(client, volume)
    if info.halted:
        return {'state': 'halted'}
    return (begin if action == 'begin' else poll)(client, volume)


def one(client, volume, me, tell):
    if action == 'restart':
        tell('working')
        return restart(client, volume)
    info = client.info_volume(volume)
    owner = str(info.vrouter_id)
    if str(info.object_type).split('.')[-1] == 'TEMPLATE':
        return {'owner': owner, 'state': 'template'}
    if owner != me:
        return {'owner': owner, 'state': 'not-local'}
    tell('working')
    try:
        answer = owned(client, volume, info)
    except Exception as fault:
        answer = dict(why(fault), state=kind(fault))
    return dict(answer, owner=owner)


def listed(client, me):
    """The volumes to ask about, and those of others. Clients before 6.0 cannot tell them apart."""
    everything = list(map(str, client.list_volumes()))
    found = [v for v in everything if v not in excepted]
    if action == 'restart' or expected == 'all':
        # a volume that nobody runs is on no node's own list
        return {'ask': found, 'others': []}
    try:
        own = set(str(v) for v in client.list_volumes(me)).union(expected)
    except TypeError:
        return {'ask': found, 'others': []}
    # one that was deleted meanwhile has no owner any more
    still = set(str(v) for v in client.list_volumes())
    # this node may have taken over one that is excepted since its node has gone
    return {'ask': [v for v in everything if v in own], 'others': [v for v in found if v in still - own]}


def connected(client, me):
    """The fields that say who uses volumes of this node over the network, each by address and volume."""
    if action != 'list':
        return {}
    if not hasattr(client, 'list_client_connections'):
        return {'clients': None}  # it came with 6.1
    try:
        return {'clients': sorted(set((str(one.ip), str(one.object_id or '')) for one in client.list_client_connections(me)))}
    except Exception as fault:
        return why(fault)  # the volumes can be flushed all the same


def addresses():
    """The IPv4 addresses of this node. Clients and metadata servers may use others than the inventory."""
    try:
        with open('/proc/net/fib_trie') as file:
            rows = [row.split() for row in file]
    except EnvironmentError:
        return []
    return sorted(set(rows[at - 1][-1] for at, row in enumerate(rows) if row == ['/32', 'host', 'LOCAL']))


def domains():
    """Yields libvirt's virtual machines, as they are defined and as they run."""
    for folder in map(str, request['domains']):
        try:
            names = sorted(os.listdir(folder))
        except Exception:
            continue
        for name in names:
            try:
                with open(os.path.join(folder, name), 'rb') as file:
                    root = ElementTree.fromstring(file.read())
            except Exception:
                continue  # a folder, or no definition
            for domain in root.findall('domain') or [root]:
                yield domain


def disks(mount):
    """The paths in a vPool that virtual machines of this node use, each with its machines."""
    found = {}
    for domain in domains():
        sources = domain.findall('devices/disk//source')
        volumes = [source.get('name', '') for source in sources if source.get('protocol') == 'openvstorage']
        for argument in domain.findall('.//{http://libvirt.org/schemas/domain/qemu/1.0}arg'):
            volumes.extend(re.findall(r'(?:file=openvstorage(?:\+\w+:/*[^/,]*/|:)|file\.volume=)([^:,]+)', argument.get('value', '')))
        # the Edge protocol names a volume without its vPool
        paths = ['%s/%s.raw' % (mount, name.lstrip('/')) for name in volumes]
        for path in paths + [os.path.normpath(source.get('file', '')) for source in sources]:
            if path.startswith(mount + '/'):
                found.setdefault(path[len(mount):], set()).add(domain.findtext('name'))
    return found


def serve(pool, questions, tell):
    """Answers each question: null asks for the volumes, a name for how that volume is, a path for the volume behind it,
    a mount for its disk files."""
    me, client = str(pool['storagedriver']), None
    # under Python 2 a loop over the file itself waits for 8 KiB
    for question in iter(questions.readline, ''):
        volume = json.loads(question)
        try:
            if client is None:
                import volumedriver.storagerouter.storagerouterclient as src
                client = src.LocalStorageRouterClient(str(pool['config']))
                tell('connected')
            if isinstance(volume, dict) and 'mount' in volume:
                # in this process, because a mount can hang
                tell('done', {'files': sorted(n for n in os.listdir(str(volume['mount'])) if n.endswith('.raw'))})
            elif isinstance(volume, dict):
                tell('done', {'id': str(client.get_volume_id(str(volume['path'])) or '')})
            elif volume is None:
                tell('done', dict(listed(client, me), connected=connected(client, me)))
            else:
                tell('done', one(client, str(volume), me, tell))
        except Exception as fault:
            tell('done', dict(why(fault), state=kind(fault)))


class Caller(object):
    """A child process that answers one question at a time."""

    def __init__(self, pool):
        questions, self.ask = os.pipe()
        self.answer, answer = os.pipe()
        self.rest, self.connected = b'', False
        self.pid = os.fork()
        if self.pid == 0:
            try:
                os.close(self.ask)
                serve(pool, os.fdopen(questions), lambda word, said=None: os.write(
                    answer, (json.dumps([word, said]) + '\n').encode('ascii')))
            finally:
                os._exit(0)
        os.close(questions)
        os.close(answer)

    def fileno(self):
        return self.answer

    def begin(self, volume, patience):
        self.volume, self.patience = volume, patience
        self.wait(patience if self.connected else CONNECT)
        os.write(self.ask, (json.dumps(volume) + '\n').encode('ascii'))

    def wait(self, patience):
        self.fault, self.until = 'no answer within %.1f s' % patience, min(limit, now() + patience)

    def read(self):
        """The answer, or None as long as it is not whole."""
        got = os.read(self.answer, 65536)
        if not got:
            self.fault, self.until = 'the client ended without one', 0
        self.rest += got
        while b'\n' in self.rest:
            line, self.rest = self.rest.split(b'\n', 1)
            word, said = json.loads(line.decode('ascii'))
            if word == 'done':
                return said
            if word == 'connected':
                self.connected = True
                self.wait(self.patience)
            else:
                self.wait(WORK)

    def silence(self):
        """Ends it; the answer is that there is none."""
        self.stop()
        return {
            'state': 'volumedriver-down' if self.volume is None else 'owner-down', 'exc': 'Silence', 'msg': self.fault}

    def stop(self):
        os.close(self.ask)
        os.close(self.answer)
        os.kill(self.pid, signal.SIGKILL)
        os.waitpid(self.pid, 0)


def asked(pool, left):
    """Yields each question in left with its answer; more may be added meanwhile."""
    idle, busy, most, patience = [], [], CALLERS if action == 'restart' else 1, PATIENCE
    while left or busy:
        while left and now() >= limit:
            yield left.pop(0), {'state': 'owner-down', 'exc': 'Silence', 'msg': 'not asked: others took too long'}
        while left and len(busy) < most:
            busy.append(idle.pop() if idle else Caller(pool))
            busy[-1].begin(left.pop(0), patience)
        ready = select.select(busy, [], [], max(0, min([limit] + [c.until for c in busy]) - now()))[0]
        for caller in list(busy):
            answer = caller.read() if caller in ready else None
            if answer is None and now() < caller.until:
                continue
            busy.remove(caller)
            if answer is None:
                answer, most, patience = caller.silence(), CALLERS, PATIENCE / 2.0
                if isinstance(caller.volume, dict):
                    left[:] = [each for each in left if not isinstance(each, dict)]  # the others would hang as well
            else:
                idle.append(caller)
            yield caller.volume, answer
    for caller in idle:
        caller.stop()


unnamed = {}
for pool in request['pools']:
    vpool, left, others = pool['vpool'], [None], []
    unnamed[vpool] = set()
    for volume, answer in asked(pool, left):
        if volume is not None:
            if answer['state'] != 'running':
                say(vpool=vpool, volume=volume, **answer)
            if answer['state'] in ('present', 'halted'):
                unnamed[vpool].add(volume)
        elif 'state' in answer:
            say(vpool=vpool, pool=answer.pop('state'), **answer)
        else:
            say(vpool=vpool, pool='read', **answer['connected'])
            left.extend(answer['ask'])
            limit = min(latest, limit + SILENT * len(left))
            others = answer['others']
    for volume in others:
        say(vpool=vpool, volume=volume, state='not-local')

if action == 'list':
    say(addresses=addresses())

# last of all, in the time that the volumes have left
for pool in request['pools'] if action == 'list' else []:
    named = disks(pool['mount'].rstrip('/')) if pool['mount'] else {}
    ids = dict((disk['path'], answer.get('id')) for disk, answer in asked(pool, [{'path': path} for path in sorted(named)]))
    for path in sorted(named):
        # an empty id: the file is no volume; none: the volumedriver did not say
        for machine in sorted(named[path]) if ids.get(path) != '' else []:
            say(vpool=pool['vpool'], disk=path.lstrip('/'), machine=machine, id=ids.get(path))
        unnamed[pool['vpool']].discard(ids.get(path))
    # a volume of this node that none of its machines uses is known by its file alone
    wanted = unnamed[pool['vpool']]
    left = [{'mount': pool['mount']}] if wanted and pool['mount'] else []
    for disk, answer in asked(pool, left):
        left.extend({'path': '/' + name} for name in answer.get('files', []) if '/' + name not in named)
        if answer.get('id') in wanted:
            say(vpool=pool['vpool'], disk=disk['path'].lstrip('/'), id=answer['id'])
            wanted.discard(answer['id'])
        if not wanted:
            del left[:]

answers.write(json.dumps({'end': lines}) + '\n')
answers.flush()
