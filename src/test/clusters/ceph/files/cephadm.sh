#!/bin/bash
# Stands in for `cephadm shell -- COMMAND`, without a container. It talks on stderr and reads stdin, as cephadm 18.2 does.
[ "$(id -u)" = 0 ] || { echo 'ERROR: cephadm should be run as root' >&2; exit 1; }
[ "$1 $2" = "shell --" ] || { echo 'cephadm: error: this stand-in knows only: cephadm shell -- COMMAND' >&2; exit 2; }
shift 2

echo "Inferring fsid $(sed -n 's/^fsid = //p' /etc/ceph/ceph.conf)" >&2
echo "Using ceph image with id '2bc0b0f4375d' and tag '<none>' created on 2025-05-07 17:48:39 +0000 UTC" >&2
# The container reads stdin whether the command wants it or not, and its start takes time.
exec 3< <(exec cat 2>/dev/null)
reader=$!
sleep 1
PATH=/opt/container:/usr/sbin:/usr/bin "$@" <&3 3<&-
code=$?
kill "$reader" 2>/dev/null
exit "$code"
