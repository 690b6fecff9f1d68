#!/bin/bash
# plug-in.sh LAN_NAMESPACE PORT MAC ADDRESS COMMAND...
# Connects a new network namespace to the bridge, and runs a command in it.
set -euo pipefail
[ $$ = 1 ] || { echo "$0 must be the first process of new namespaces" >&2; exit 2; }

ip link add eth0 address "$3" type veth peer name "$2" netns "$1"
ip address add "$4/24" dev eth0
ip link set lo up
ip link set eth0 up
nsenter --net="$1" ip link set "$2" master lan up
exec "${@:5}"
