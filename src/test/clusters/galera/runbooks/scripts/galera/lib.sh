# shellcheck shell=bash
ask() { mariadb -Nse "show status like '$1'" 2>/dev/null | cut -f2; }
is_synced() { [ "$(ask wsrep_local_state_comment)" = Synced ] && [ "$(ask wsrep_cluster_status)" = Primary ]; }
all_nodes() { echo "$QUIESCE_NODES" | wc -l; }

# The nodes that accept connections, other than those in the arguments.
listening_but() {
  echo "$QUIESCE_NODES" | while read -r name address _; do
    [[ " $* " == *" $name "* ]] || ! timeout 2 bash -c "exec 3<>/dev/tcp/$address/3306" 2>/dev/null || echo "$name"
  done
}
