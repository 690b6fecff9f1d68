title: Ceph
# A patch must leave these alone: Ceph is upgraded by its own procedure, monitors first.
packages:
  # Debian and RPM
  - ceph
  - ceph-*
  - cephadm
  - cephfs-*
  - libcephfs*
  - libcephsqlite*
  - librados*
  - librbd*
  - librgw*
  - python3-ceph*
  - python3-rados
  - python3-rbd
  - python3-rgw
  - rbd-*
  # Debian only
  - libsqlite3-mod-ceph*
  - radosgw
preflight:
  - name: Layout
    script: check-layout.py
    ask: first
  - name: Requirements
    script: check-requirements.py
    ask: every
# Their warnings are about clients or guests, so no approval in advance accepts them.
data-checks:
  - check-guests.py
  - check-unknown-clients.py
# The units that the runbooks start after a boot. One that has timed out, as with dozens of disks, is started again.
units:
  - ceph-osd@*
  - ceph-*@osd.*
# These say nothing about whether a host can be spared, so a run notes them and goes on. HEALTH_ERR is never tolerated.
tolerated:
  - misplaced PGs                         # remapped or backfilling, with all their copies
  - OBJECT_MISPLACED                      # the same, as a health check
  - PG_NOT_SCRUBBED                       # Ceph does not scrub degraded PGs, so maintenance delays scrubs
  - PG_NOT_DEEP_SCRUBBED                  # likewise
  - PG_SLOW_SNAP_TRIMMING                 # trimming pauses too, which only costs space
  - BLUESTORE_SLOW_OP_ALERT               # stays for a day after one slow operation; SLOW_OPS shows a host that is slow now
  - LARGE_OMAP_OBJECTS                    # a deep scrub has found a big bucket index, which was there before
  - MANY_OBJECTS_PER_PG                   # advice on the size of a pool
  - POOL_TOO_FEW_PGS                      # the autoscaler's advice
  - POOL_TOO_MANY_PGS                     # likewise
  - POOL_PG_NUM_NOT_POWER_OF_TWO          # data is spread less evenly
  - SMALLER_PGP_NUM                       # PGs have split, and have not moved yet
  - POOL_APP_NOT_ENABLED                  # a new pool lacks its tag
  - TELEMETRY_CHANGED                     # no reports are sent to the Ceph project
# These usually go by themselves, and are real problems if they stay. A run waits, and asks after its timeout.
# A warning that the daemons of a drained host can have raised does not hold up its reboot; may-stop.py says which.
passing:
  - peering PGs                           # peering, activating, merging, being created, or not reported yet
  - PGs not recovered                     # recovering, or backfilling a missing copy
  - MON_CLOCK_SKEW                        # the clock of a host that has just booted
  - SLOW_OPS                              # requests that waited for an OSD or a monitor
  - OSD_SLOW_PING_TIME_BACK               # an average over 15 minutes, which a reboot raises
  - OSD_SLOW_PING_TIME_FRONT              # likewise
  - FS_DEGRADED                           # a rank fails over
  - FS_WITH_FAILED_MDS                    # likewise
  - MDS_ALL_DOWN                          # likewise
  - MDS_UP_LESS_THAN_MAX                  # likewise
  - MDS_INSUFFICIENT_STANDBY              # the standby was on the host
  - MDS_SLOW_METADATA_IO                  # the metadata pool peers or recovers
  - MDS_SLOW_REQUEST                      # likewise
  - MDS_TRIM                              # a new MDS catches up with its journal
  - MDS_CLIENT_LATE_RELEASE               # clients reconnect to a new MDS
  - CEPHADM_HOST_CHECK_FAILED             # cephadm looks at a host only every few minutes
  - CEPHADM_REFRESH_FAILED                # likewise
  - CEPHADM_FAILED_DAEMON                 # likewise
# Anything else needs an approver's consent, also a check that is not named here:
#   lost redundancy     MON_DOWN, MGR_DOWN, OSD_DOWN, OSD_*_DOWN, PG_DEGRADED, TOO_FEW_OSDS, POOL_NO_REDUNDANCY, *_STRETCH_MODE,
#                       and PGs that are undersized or degraded without recovering
#   lost service        PG_AVAILABILITY, OBJECT_UNFOUND, MDS_READ_ONLY, and PGs that are down, incomplete, stale, only peered or *_unfound
#   damage              PG_DAMAGED, OSD_SCRUB_ERRORS, MDS_DAMAGE, and PGs that are inconsistent, in repair or in snaptrim_error
#   no room to recover  OSD_*FULL, POOL_*FULL, PG_*_FULL, CACHE_POOL_*, MON_DISK_*, BLUEFS_*, BLUESTORE_FRAGMENTATION,
#                       POOL_TARGET_SIZE_*, and PGs that are *_toofull
#   failing disks       DEVICE_HEALTH*, OSD_TOO_MANY_REPAIRS, BLUESTORE_SPURIOUS_READ_ERRORS, BLUESTORE_DISK_SIZE_MISMATCH
#   a bad patch, maybe  RECENT_*CRASH, MGR_MODULE_*, DAEMON_OLD_VERSION, BLUESTORE_NO_COMPRESSION, BLUESTORE_LEGACY_STATFS,
#                       BLUESTORE_NO_PER_*_OMAP, OSD_FILESTORE
#   a slow failover     TOO_MANY_PGS, MDS_CACHE_OVERSIZED, MDS_CLIENT_RECALL, MDS_CLIENT_OLDEST_TID
#   somebody's change   OSDMAP_FLAGS, OSD_FLAGS, HOST_IN_MAINTENANCE, OSD_ORPHAN, OSD_NO_*, OLD_CRUSH_*, TOO_FEW_PGS,
#                       POOL_HAS_TARGET_SIZE_BYTES_AND_RATIO, MON_MSGR2_NOT_ENABLED, AUTH_*, DASHBOARD_DEBUG
# An active PG that is scrubbing, trimming snapshots or laggy raises no warning.
# `inventory import` gives the hosts of these Ansible groups a role. The names are those of ceph-ansible and cephadm-ansible.
groups:
  mons: mon
  osds: osd
  mgrs: mgr
  mdss: mds
  rgws: rgw
  admin: admin
  clients: client
