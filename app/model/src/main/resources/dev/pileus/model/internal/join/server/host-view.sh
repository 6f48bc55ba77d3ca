# shellcheck shell=sh
# Prints what a daemon's host has, as lines of the form "pileus:KEY VALUE", and changes nothing. It prints nothing unless
# the process PID runs here with that certificate. A relative PATH is one in the daemon's state directory.
# Arguments: PID CERTIFICATE "HOST/PORT..." PATH...
export LC_ALL=C
PATH=$PATH:/usr/sbin:/sbin
pid=$1 certificate=$2 peers=$3
shift 3
say() { sed "s/^/pileus:$1 /"; }
echo

database=$(find "/proc/$pid/fd" -lname '*/database/local.db' -exec readlink {} + 2>/dev/null | head -n 1)
[ -n "$database" ] && cd "${database%/database/local.db}" || exit 0
cat server.crt cluster.crt 2>/dev/null | tr -d ' \r\n' | grep -qF -e "$certificate" || exit 0
pwd | say directory

in_network() {
    if [ "$(readlink "/proc/$pid/ns/net")" = "$(readlink /proc/self/ns/net)" ]; then "$@"; else nsenter -t "$pid" -n "$@"; fi
}
in_network ip -o link | awk '{ sub("[@:].*", "", $2); print $2 }' | say interface
in_network ip -o address | awk '{ print $2, $4 }' | say interface
in_network timeout 3 ss -Hltnp | grep -v "pid=$pid," | awk '{ print $4 }' | say listener

disk_state() {
    if lsblk -nro RO,MOUNTPOINT "$1" | grep -qvx '0 *' || [ -n "$(ls "/sys/class/block/${1##*/}/holders" 2>/dev/null)" ]; then
        echo BUSY -
        return
    fi
    content=$(timeout 5 blkid -p -o value -s TYPE -s PTTYPE "$1")
    case $? in
        0 | 8) echo "FORMATTED $(echo "${content:--}" | head -n 1)" ;;
        2) head -c 1 "$1" >/dev/null && echo BLANK - || echo UNKNOWN - ;;
        *) echo UNKNOWN - ;;
    esac
}
path_state() {
    if [ -b "$1" ]; then
        disk_state "$(readlink -f "$1")"
    elif [ "${1%/*}" = /dev/disk/by-uuid ] && disk=$(blkid -c /dev/null -l -o device -t "UUID=${1##*/}"); then
        disk_state "$disk" # Without udev, there is no link.
    elif [ ! -e "$1" ]; then
        echo "ABSENT $(stat -fc %T "$(dirname "$1")" 2>/dev/null || echo -)"
    elif [ -d "$1/containers" ] || [ -d "$1/custom" ]; then
        echo POOL -
    elif [ -d "$1" ] && entries=$(ls -A "$1") && [ -z "$entries" ]; then
        echo "EMPTY $(stat -fc %T "$1")"
    else
        echo FILES -
    fi
}
for path; do
    printf '%s %s\n' "$(path_state "$path")" "$path" | say path
done

if command -v bash >/dev/null; then
    for peer in $peers; do
        {
            # shellcheck disable=SC2016 # The inner shell expands it.
            error=$(in_network timeout 4 bash -c ': </dev/tcp/$0' "$peer" 2>&1)
            case $?$error in
                0) echo "$peer OPEN" ;;
                *refused*) echo "$peer REFUSED" ;;
                124* | *unreachable* | *"No route"* | *"not known"*) echo "$peer SILENT" ;;
            esac
        } | say peer &
    done
    wait
fi
