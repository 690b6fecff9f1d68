#!/bin/bash
# change-root.sh ROOT COMMAND...
# Runs a command on a disk from which the machine's files, devices and kernel settings are out of reach.
set -euo pipefail
[ $$ = 1 ] || { echo "$0 must be the first process of new namespaces" >&2; exit 2; }
cd "$1"
shift

mount -t proc -o nosuid,nodev,noexec proc proc
# This setting belongs to the PID namespace. Ceph tells a daemon from its predecessor by the pid.
echo $((RANDOM % 20000 + 1000)) >proc/sys/kernel/ns_last_pid
for path in proc/{sys,sysrq-trigger,acpi,bus,fs,irq,scsi}; do
  [ ! -e "$path" ] || mount --bind -o ro "$path" "$path"
done
mount -t sysfs -o ro,nosuid,nodev,noexec sysfs sys
# Otherwise all hosts would have the machine's system UUID.
for path in sys/firmware sys/devices/virtual/dmi; do
  [ ! -e "$path" ] || mount -t tmpfs -o ro tmpfs "$path"
done

mount -t tmpfs -o mode=755,size=16m tmpfs dev
for device in null:1:3 zero:1:5 full:1:7 random:1:8 urandom:1:9 tty:5:0 fuse:10:229; do
  IFS=: read -r name major minor <<<"$device"
  mknod -m 666 "dev/$name" c "$major" "$minor"
done
mkdir dev/pts dev/shm
mount -t devpts -o newinstance,ptmxmode=0666,mode=620,gid=5 devpts dev/pts
mount -t tmpfs -o mode=1777 tmpfs dev/shm
ln -s pts/ptmx /proc/self/fd dev
ln -s fd/0 dev/stdin
ln -s fd/1 dev/stdout
ln -s fd/2 dev/stderr

cat proc/sys/kernel/random/uuid >dev/.boot_id
mount --bind -o ro dev/.boot_id proc/sys/kernel/random/boot_id

pivot_root . mnt
hash -r
umount --lazy /mnt
exec "$@"
