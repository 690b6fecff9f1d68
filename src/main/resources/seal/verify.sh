#!/bin/sh
# Verifies the unpacked audit export of Quiesce in the current folder, up to its first fault:
#   sh verify.sh [ALLOWED_SIGNERS [HASH_OF_A_SEAL]]
# Keep your own copy of this script and of both arguments: whoever altered an export could alter its copies too.
export LC_ALL=C
signers=${1:-allowed_signers} expected=${2:-}

fail() { printf 'BROKEN: %s\n' "$*"; exit 1; }
sum() { hash=$(sha256sum) && echo "${hash%% *}"; }
has() { case "$1 " in *" $2 "*) ;; *) false ;; esac; }

# Compares each line of the file $1 with the pairs of hash and number in $listed.
name_event() {
  file=$1 place=1
  set --
  while IFS= read -r line; do set -- "$@" "$(printf '%s\n' "$line" | sum)"; done <"$file"
  [ -z "$line" ] || set -- "$@" unfinished
  for entry in $listed; do
    if [ "${1:-}" != "${entry%:*}" ]; then
      case $listed in *" ${1:-}"*) absent='is missing' later="event ${entry#*:} is out of order" ;;
        *) absent='was changed' later="line $place of $file was added" ;; esac
      has " $*" "${entry%:*}" && fail "$later"
      fail "event ${entry#*:} $absent"
    fi
    listed=${listed#" $entry"} place=$((place + 1))
    shift
  done
  [ $# -eq 0 ] || fail "line $place of $file was added"
  fail "file $file was changed"
}

for tool in ssh-keygen sha256sum awk; do
  command -v $tool >/dev/null || { echo "This script needs $tool." >&2; exit 2; }
done
[ -f "$signers" ] || { echo "There is no file $signers. Run this script in the unpacked export." >&2; exit 2; }
case $expected in *[!0-9a-f]*) false ;; *) [ ${#expected} = 0 ] || [ ${#expected} = 64 ] ;; esac ||
  { echo "The hash must be 64 characters of 0-9 and a-f." >&2; exit 2; }

last=1
for file in * .[!.]* ..?* seals/* seals/.* events/* events/.* records/* records/.*; do
  [ -e "$file" ] || [ -h "$file" ] || continue
  case $file in
    */. | */..) continue ;;
    *[!A-Za-z0-9./_-]*) fail "a file with special characters in its name was added" ;;
    seals | events | records)
      if [ ! -d "$file" ] || [ -h "$file" ]; then fail "file $file was added"; fi
      if [ ! -r "$file" ] || [ ! -x "$file" ]; then fail "the folder $file cannot be read"; fi
      continue ;;
    allowed_signers | verify.sh | records/[!.]*.json) n=1 ;;
    seals/*.txt.sig) n=${file%.txt.sig} ;;
    seals/*.txt | events/*.jsonl) n=${file%.*} ;;
    *) n= ;;
  esac
  n=${n#*/}
  case $n in '' | 0* | *[!0-9]* | ??????????*) fail "file $file was added" ;; esac
  if [ ! -f "$file" ] || [ -h "$file" ]; then fail "file $file was added"; fi
  [ "$n" -le "$last" ] || last=$n
done

n=0 head=$(printf %064d 0) reached=''
while [ $n -lt "$last" ]; do
  n=$((n + 1)) number='' previous='' events='' listed='' records=''
  seal=seals/$n.txt
  if [ ! -f $seal ] || [ ! -f $seal.sig ]; then fail "seal $n is missing"; fi
  ssh-keygen -Y verify -f "$signers" -I quiesce -n quiesce-seal -s $seal.sig <$seal >/dev/null 2>&1 ||
    fail "seal $n was changed, or is signed with an unknown key"
  while read -r key value name; do
    case $key$value$name in *[!A-Za-z0-9:._-]*) fail "seal $n was changed" ;; esac
    case $key in
      quiesce-seal | time | engine | removed) ;;
      number) number=$value ;;
      previous) previous=$value ;;
      events) events=$value ;;
      event) listed="$listed $value:$name" ;;
      record) records="$records $value:$name" ;;
      *) fail "seal $n was changed" ;;
    esac
  done <$seal
  [ "$number" = $n ] || fail "seal $n is out of order"
  [ "$previous" = "$head" ] || fail "seal $n does not follow the seal before it"
  [ -f events/$n.jsonl ] || fail "file events/$n.jsonl is missing"
  [ "$(sum <events/$n.jsonl)" = "$events" ] || name_event events/$n.jsonl
  for entry in $records; do
    run=${entry#*:}
    [ ! -f "records/$run.json" ] || [ "$(sum <"records/$run.json")" = "${entry%%:*}" ] ||
      fail "the record of run $run was changed"
  done
  head=$(sum <$seal)
  [ "$head" != "$expected" ] || reached=yes
done

[ -z "$expected" ] || [ -n "$reached" ] || fail "the expected seal is missing"
fault=$(printf '%s\n' records/*.json | awk -v seals=$n '
  /^records\/[^*]/ { run = substr($0, 9, length($0) - 13); files[++fileCount] = run; present[run] }
  END {
    for (n = 1; n <= seals; n++) {
      seal = "seals/" n ".txt"
      while ((getline <seal) > 0) {
        if ($1 == "record") { runs[++runCount] = $3; sealed[$3] }
        if ($1 == "removed") removed[$2]
      }
      close(seal)
    }
    for (i = 1; i <= runCount; i++) if (!(runs[i] in present || runs[i] in removed)) { print runs[i], "is missing"; exit }
    for (i = 1; i <= fileCount; i++) if (!(files[i] in sealed)) { print files[i], "was added"; exit }
  }') || { echo "awk could not compare the records with the seals." >&2; exit 2; }
[ -z "$fault" ] || fail "the record of run $fault"

echo "INTACT up to seal $n, hash $head"
[ -n "${1:-}" ] || echo "Not checked: whose keys these are. Name your own copy of allowed_signers."
[ -n "$expected" ] || echo "Not checked: whether newer seals were cut off. Name the hash from the log or a notification."
