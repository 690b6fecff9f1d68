#!/bin/bash
# chassis.sh PORT WORD...
# Passes a request of ipmi_sim, such as "get power" or "set power 1", to the harness.
exec 3<>"/dev/tcp/127.0.0.1/$1"
echo "${*:2}" >&3
cat <&3
