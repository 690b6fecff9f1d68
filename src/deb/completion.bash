# shellcheck shell=bash
# Completes the commands and options of quiesce. For anything else, Bash offers file names.
_quiesce() {
  local current=${COMP_WORDS[COMP_CWORD]} words=
  local shared='--json --help'
  local server="--server --token-file --user --ca-file $shared"
  local start="--reason --node --set $server"

  if ((COMP_CWORD == 1)); then
    words='lab init check lint diagram inventory verify database status runs plan run follow logs answer abort support-bundle'
    [[ $current == -* ]] && words='--help --version --inventory'
  elif ((COMP_CWORD == 2)) && [[ ${COMP_WORDS[1]} == inventory ]]; then
    words='import keyscan'
  elif ((COMP_CWORD == 2)) && [[ ${COMP_WORDS[1]} == database ]]; then
    words='copy'
  elif ((COMP_CWORD == 2)) && [[ ${COMP_WORDS[1]} == init && $current != -* ]]; then
    words='ceph hosts open-vstorage pacemaker patroni vxvm'
  elif [[ $current == -* ]]; then
    case "${COMP_WORDS[1]} ${COMP_WORDS[2]}" in
      'lab '*) words="--directory --port --pace $shared" ;;
      'init '*) words="--cluster --custom --user --ssh-config --output $shared" ;;
      'check '*) words="--inventory --connect --cluster $shared" ;;
      'lint '*) words="--inventory $shared" ;;
      'diagram '*) words=$shared ;;
      'inventory import') words="--output --cluster --role --fact --ssh-config --force $shared" ;;
      'inventory keyscan') words="--inventory --cluster --accept $shared" ;;
      'verify '*) words="--signers --head $shared" ;;
      'database copy') words="--from --from-user --to --user --zone $shared" ;;
      'status '*) words="--refresh $server" ;;
      'runs '*) words="--cluster --runbook --state --text --page $server" ;;
      'plan '*) words="--run --scripts $start" ;;
      'run '*) words="--no-wait $start" ;;
      'follow '*) words="--no-wait $server" ;;
      'logs '*) words="--follow --node $server" ;;
      'answer '*) words="--task --plan --comment --set $server" ;;
      'abort '*) words="--reason $server" ;;
      'support-bundle '*) words="--output --own-commands $server" ;;
    esac
  fi
  mapfile -t COMPREPLY < <(compgen -W "$words" -- "$current")
}
complete -o default -F _quiesce quiesce
