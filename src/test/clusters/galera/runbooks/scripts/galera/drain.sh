#!/bin/bash
# Sends the clients to other nodes.
# uses: lib.sh
# shellcheck source=/dev/null
. "$(dirname "$0")/lib.sh"
! is_synced || mariadb -e 'set global wsrep_reject_queries = ALL'
