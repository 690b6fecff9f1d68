# A client without a volumedriver: volumes and faults lie in volumes.json beside the module's root. Written for tests.
import json
import os
import time

PATH = os.path.join(os.environ['PYTHONPATH'], 'volumes.json')


class ClusterNotReachableException(Exception):
    pass


class MaxRedirectsExceededException(Exception):
    pass


class ObjectNotFoundException(Exception):
    pass


class PreviousSnapshotNotOnBackendException(Exception):
    pass


class SnapshotNotFoundException(Exception):
    pass


FAULTS = {c.__name__: c for c in (
    ClusterNotReachableException, MaxRedirectsExceededException, ObjectNotFoundException,
    PreviousSnapshotNotOnBackendException, SnapshotNotFoundException, RuntimeError)}


class Fields(object):
    def __init__(self, **fields):
        self.__dict__.update(fields)


class LocalStorageRouterClient(object):
    def __init__(self, config):
        assert type(config) is str
        print('a native module talks')
        os.write(1, b'and below python, too\n')
        with open(PATH) as f:
            self.all = json.load(f)
        time.sleep(self.all.get('seconds to connect', 0))
        if config not in self.all:
            raise RuntimeError(config + ': cannot open file')
        self.volumes = self.all[config]

    def save(self):
        # the probe asks from several processes at once
        draft = '%s.%d' % (PATH, os.getpid())
        with open(draft, 'w') as f:
            json.dump(self.all, f)
        os.rename(draft, PATH)

    def volume(self, name, call):
        assert type(name) is str
        volume = self.volumes[name]
        time.sleep(self.all.get('seconds to answer', 0))
        fault = volume.get('faults', {}).get(call)
        if fault == 'hangs':
            time.sleep(3600)
        if fault:
            # Python 2 gets the bytes that the native module has
            raise FAULTS[fault[0]](fault[1].encode('utf-8') if str is bytes else fault[1])
        return volume

    def list_volumes(self, *node):
        if node and 'release 6' not in self.all:
            raise TypeError('Python argument types did not match C++ signature')
        if 'down' in self.volumes:
            raise ClusterNotReachableException('')
        return sorted(str(n) for n, v in self.volumes.items() if not node or (v['owner'] == node[0] and not v.get('stopped')))

    def get_volume_id(self, path):
        assert type(path) is str
        if 'down' in self.volumes:
            raise ClusterNotReachableException('')
        return next((str(n) for n, v in self.volumes.items() if v.get('path') == path), None)

    def info_volume(self, name):
        v = self.volume(name, 'info')
        servers = [Fields(address=lambda ip=ip: ip) for ip in v.get('mds', [])]
        return Fields(
            metadata_backend_config=Fields(node_configs=lambda: servers) if servers else Fields(),
            vrouter_id=v['owner'], object_type=v.get('type', 'BASE'), halted=v.get('halted', False),
            failover_mode='OK_SYNC', volume_size=1024)

    def restart_object(self, name, force):
        assert force is False
        del self.volume(name, 'restart')['faults']
        self.save()

    def list_snapshots(self, name):
        return [s['name'] for s in self.volume(name, 'list')['snapshots']]

    def create_snapshot(self, name, snapshot):
        assert type(snapshot) is str
        v = self.volume(name, 'create')
        if v['snapshots'] and not v['snapshots'][-1]['in_backend']:
            raise PreviousSnapshotNotOnBackendException("Last snapshot not on backend, can't create a new one   ")
        v['snapshots'].append({'name': snapshot, 'in_backend': False})
        self.save()

    def info_snapshot(self, name, snapshot):
        for s in self.volume(name, 'info_snapshot')['snapshots']:
            if s['name'] == snapshot:
                return Fields(in_backend=s['in_backend'], stored=4096)
        raise SnapshotNotFoundException(snapshot)

    def delete_snapshot(self, name, snapshot):
        v = self.volume(name, 'delete')
        if v.get('sticky'):
            return
        v['snapshots'] = [s for s in v['snapshots'] if s['name'] != snapshot]
        self.save()
