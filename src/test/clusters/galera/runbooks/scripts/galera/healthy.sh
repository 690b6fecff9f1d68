#!/bin/bash
# Checks that this node has caught up.
# uses: lib.sh
# shellcheck source=/dev/null
. "$(dirname "$0")/lib.sh"
is_synced || { echo "It is not synced yet."; exit 1; }
echo "It is synced."
