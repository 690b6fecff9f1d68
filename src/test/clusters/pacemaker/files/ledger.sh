#!/bin/sh
# A resource agent that behaves like that of a database: a copy can be promoted only once it has caught up.
set -e
state=/run/ledger
not_running=7 promoted=8 unimplemented=3

catch_up() {
  if [ "$(cat $state)" = behind ] && [ ! -e /var/lib/lagging ]; then
    crm_attribute --promotion --update 5
    echo current >$state
  fi
}

case $1 in
  start) echo behind >$state; note ledger up; catch_up ;;
  stop) note ledger stops; crm_attribute --promotion --delete; rm -f $state ;;
  promote) systemctl start till; crm_attribute --promotion --update 10; echo primary >$state ;;
  demote) systemctl stop till; crm_attribute --promotion --update 5; echo current >$state ;;
  monitor)
    [ -e $state ] || exit $not_running
    [ "$(cat $state)" != primary ] || exit $promoted
    catch_up ;;
  meta-data) echo '<resource-agent name="ledger"><version>1.1</version><parameters/><actions/></resource-agent>' ;;
  *) exit $unimplemented ;;
esac
