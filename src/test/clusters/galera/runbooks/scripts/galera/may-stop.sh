#!/bin/bash
# Checks that a majority stays.
# uses: lib.sh
# shellcheck source=/dev/null
. "$(dirname "$0")/lib.sh"
is_synced || exit 69
staying=$(listening_but "$@" | wc -l)
echo "Without $*, $staying of $(all_nodes) nodes would serve."
[ $((2 * staying)) -gt "$(all_nodes)" ] || exit 2
