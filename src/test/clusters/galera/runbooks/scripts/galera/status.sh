#!/bin/bash
# Counts the members.
# uses: lib.sh
# shellcheck source=/dev/null
. "$(dirname "$0")/lib.sh"
if ! is_synced; then
  [ -z "$(listening_but "$QUIESCE_NODE")" ] || exit 69
  echo "MariaDB serves on no node."
  exit 2
fi
echo "$(ask wsrep_cluster_size) of $(all_nodes) nodes are members."
[ "$(ask wsrep_cluster_size)" = "$(all_nodes)" ] || exit 1
