#!/bin/bash
# Starts MariaDB. The first node forms the cluster.
# timeout: 3600
# uses: lib.sh
# shellcheck source=/dev/null
. "$(dirname "$0")/lib.sh"
if [ "$QUIESCE_FIRST" = "$QUIESCE_NODE" ] && ! is_synced; then
  sed -i 's/^safe_to_bootstrap: 0/safe_to_bootstrap: 1/' /var/lib/mysql/grastate.dat
  galera_new_cluster
else
  systemctl start mariadb
fi
