#!/bin/bash
# Finds out how far the data of this node has come.
# uses: lib.sh
# shellcheck source=/dev/null
. "$(dirname "$0")/lib.sh"
if is_synced; then
  position=running
else
  position=$(awk '$1 == "seqno:" { print $2 }' /var/lib/mysql/grastate.dat)
  [ "$position" != -1 ] || position=$(galera_recovery | sed 's/.*://')
fi
echo "Its position is ${position:?}."
echo "node: $QUIESCE_NODE: $position"
