# shellcheck shell=sh
# Prints what a daemon's host has, as lines of the form "pileus:KEY VALUE", and changes nothing. It prints nothing unless
# the process PID runs here with that certificate. A relative PATH is one in the daemon's state directory, and
# "zfs:NAME" is a dataset. Whatever the daemon would meet is tried with its namespaces and its settings. The lines about a disk's content and users separate their fields by tabs.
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
sockets() { in_network timeout 3 ss -Hlnp "$1" | grep -v "pid=$pid," | awk '{ split($6, user, "\""); print $4, user[2] }'; }
sockets -t | say listener
sockets -u | say receiver
in_network timeout 5 nft -t list ruleset 2>/dev/null | awk '
    /hook (input|forward) .*policy drop/ { print "pileus:dropping", $4 }
    /ifname / { count = split($0, parts, "\""); for (at = 2; at < count; at += 2) print "pileus:ruled", parts[at] }' | sort -u

daemon_variable() { tr '\0' '\n' <"/proc/$pid/environ" | sed -n "s/^$1=//p"; }
for name in HTTPS_PROXY https_proxy NO_PROXY no_proxy; do
    daemon_variable $name | sed "s|.*@||; s|^|$name=|" | say variable
done
has_program() { daemon_variable PATH | tr : '\n' | { while read -r folder; do [ ! -x "/proc/$pid/root$folder/$1" ] || exit 0; done; exit 1; }; }
has_program dnsmasq || echo DNSMASQ | say lacks
[ -e "/proc/$pid/net/if_inet6" ] || echo IPV6 | say lacks
for file in "/proc/$pid/root/etc/subuid" "/proc/$pid/root/etc/subgid"; do
    if has_program newuidmap && [ -e "$file" ] && ! awk -F: '$1 ~ /^(root|0)$/ && $3 >= 65536 { found = 1 } END { exit !found }' "$file"; then
        echo ID_RANGE | say lacks
    fi
done
[ "$(df -Pk database | awk 'NR == 2 { print $4 }')" -ge 65536 ] || echo ROOM | say lacks

# Runs a tool of ZFS, unless that would load the kernel module. A snap has the tools only in its own mount namespace.
zfs_tool() {
    [ -d /sys/module/zfs ] || command -v zfs-fuse >/dev/null || return
    if command -v "$1" >/dev/null; then
        timeout 10 "$@"
    else
        timeout 10 nsenter -t "$pid" -m env "PATH=$(daemon_variable PATH)" "LD_LIBRARY_PATH=$(daemon_variable LD_LIBRARY_PATH)" "$@"
    fi 2>/dev/null
}

# A dataset is UNKNOWN while its zpool is not imported. Without files, it refers to less than 1 MiB.
dataset_state() {
    if ! tree=$(zfs_tool zfs list -H -o name -t all -d 1 "$1"); then
        zfs_tool zfs list -H -o name "${1%%/*}" >/dev/null && echo ABSENT || echo UNKNOWN
    elif [ "$(echo "$tree" | grep -cxF -e "$1/containers" -e "$1/custom")" = 2 ]; then
        echo POOL
    elif [ "$tree" = "$1" ] && [ "$(property referenced "$1")" -lt 1048576 ] &&
        { [ "$(property mounted "$1")" = no ] || [ -z "$(ls -A "$(property mountpoint "$1")" 2>/dev/null)" ]; }; then
        echo EMPTY
    else
        echo FILES
    fi
}
property() { zfs_tool zfs get -Hp -o value "$1" "$2"; }

# Succeeds if the kernel refuses to open a disk exclusively. It does so while ZFS, a Ceph OSD, swap, a stacked device or a
# mount in any namespace has the disk or one of its partitions. Opening it for writing would make udev reload the partitions.
if perl -MFcntl -e 1 2>/dev/null; then
    is_claimed() { perl -MFcntl -e 'exit(sysopen(DISK, $ARGV[0], O_RDONLY | O_EXCL) || $! != 16)' "$1"; }
elif python3 -c '' 2>/dev/null; then
    is_claimed() { python3 -c 'import os, sys; os.open(sys.argv[1], os.O_RDONLY | os.O_EXCL)' "$1" 2>&1 | grep -qF '[Errno 16]'; }
else
    is_claimed() { false; }
    echo claims | say untested
fi

# A virtual machine or a loop device writes to a disk without claiming it. Readers do not count: udev and multipathd open every disk.
writers=$(
    [ $# -gt 0 ] || exit
    find /proc/[0-9]*/fd -lname '/dev/*' -perm -u+w -xtype b -exec stat -Lc '%t:%T %n' {} + 2>/dev/null
    losetup -nO BACK-FILE,NAME 2>/dev/null
)
writers_of() {
    echo "$writers" | awk -v device="$1" -v number="$(stat -c %t:%T "$1" 2>/dev/null)" '$1 == device || $1 == number { print $2 }' | while read -r writer; do
        case $writer in
            /proc/*) cat "${writer%/fd/*}/comm" 2>/dev/null ;;
            *) echo "$writer" ;;
        esac
    done
}

# Names what counts on a signature without holding its device open: an imported zpool that has taken the device offline,
# or a volume group whose active volumes lie on other devices.
owner_of() {
    case $1 in
        zfs_member) zfs_tool zpool list -H -o guid | grep -qxF -e "$2" && echo ZFS ;;
        LVM2_member)
            group=$(timeout 10 pvs --readonly --noheadings -o vg_name -S "pv_uuid=$2" 2>/dev/null | tr -d ' ')
            [ -n "$group" ] && [ -d "/dev/$group" ] && echo "/dev/$group"
            ;;
    esac
}

# Prints the type, UUID and label of what a device holds. Fails if the device cannot be read.
signature() {
    tags=$(timeout 5 blkid -p -d -o export "$1")
    case $? in
        0) echo "$tags" | awk -F= -v OFS='\t' '
            { tag[$1] = substr($0, length($1) + 2) }
            END {
                gsub(/\\/, "", tag["LABEL"])
                if (tag["TYPE"] != "") print tag["TYPE"], tag["UUID"], tag["LABEL"]
                else if (tag["PTTYPE"] != "") print tag["PTTYPE"], tag["PTUUID"], ""
            }' ;;
        2) head -c 1 "$1" >/dev/null ;;
        8) printf 'ambivalent\t\t\n' ;;
        *) false ;;
    esac
}

# Prints the state of the disk DEVICE. Its signatures and users go to descriptor 3, under the name PATH.
disk_state() {
    tree=$(lsblk -nrpo TYPE,NAME "$1") || { echo UNKNOWN; return; }
    partitions=$(echo "$tree" | awk 'NR > 1 && $1 == "part" { print $2 }')
    whole=$(lsblk -dnrpo TYPE,PKNAME "$1" | sed -n 's/^part //p')
    state=BLANK
    signatures=$(signature "$1" && for partition in $partitions; do [ ! -b "$partition" ] || signature "$partition"; done)
    if [ -n "$signatures$partitions" ]; then state=FORMATTED; elif ! signature "$1"; then state=UNKNOWN; fi
    users=$(
        lsblk -nro MOUNTPOINT "$1"
        echo "$tree" | awk 'NR > 1 && $1 != "part" { print $2 }'
        for device in "$1" $partitions $whole; do writers_of "$device"; done
        echo "$signatures" | while read -r type uuid _; do owner_of "$type" "$uuid"; done
    )
    if [ -n "$users" ] || is_claimed "$1" || lsblk -nro RO "$1" | grep -qx 1; then state=BUSY; fi
    echo "$signatures" | about signature "$2"
    echo "$users" | sort -u | about user "$2"
    echo "$state"
}
about() { grep . | while IFS= read -r line; do printf 'pileus:%s %s\t%s\n' "$1" "$2" "$line"; done >&3; }

path_state() {
    if [ "${1%%:*}" = zfs ]; then
        echo "$(dataset_state "${1#*:}") -"
    elif [ -b "$1" ]; then
        echo "$(disk_state "$(readlink -f "$1")" "$1") -"
    elif [ "${1%/*}" = /dev/disk/by-uuid ] && disk=$(blkid -c /dev/null -l -o device -t "UUID=${1##*/}"); then
        echo "$(disk_state "$disk" "$1") -" # Without udev, there is no link.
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
# A unit can hide a folder from its daemon, or make it read-only. A snap finds the host's folders below hostfs.
daemon_writes() {
    for root in "/proc/$pid/root" "/proc/$pid/root/var/lib/snapd/hostfs"; do
        [ "$(stat -Lc %d:%i "$root$1" 2>/dev/null)" = "$(stat -Lc %d:%i "$1")" ] && [ -w "$root$1" ] && return
    done
}
for path; do
    printf 'pileus:path %s %s\n' "$(path_state "$path")" "$path"
    case $path in /*) [ ! -d "$path" ] || daemon_writes "$path" || printf 'pileus:unwritable %s\n' "$path" ;; esac
    mounted=$path
    [ -e "$mounted" ] || mounted=${path%/*}
    case ,$(findmnt -no OPTIONS -T "$mounted" 2>/dev/null | tail -n 1), in *,noexec,*) printf 'pileus:noexec %s\n' "$path" ;; esac
done 3>&1

for peer in $peers; do
    case ${peer%/*} in *:*) ;; *[!0-9.]*)
        in_network timeout 5 getent ahosts "${peer%/*}" | awk -v name="${peer%/*}" '$2 == "STREAM" { print name, $1 }' | say resolved ;;
    esac
done

# The daemon's control group may filter its connections, as IPAddressDeny does.
group=$(findmnt -fnt cgroup2 -o TARGET)$(sed -n 's/^0:://p' "/proc/$pid/cgroup")/cgroup.procs

if command -v bash >/dev/null; then
    for peer in $peers; do
        {
            # shellcheck disable=SC2016 # The inner shell expands it.
            error=$(in_network timeout 4 bash -c '[ ! -w "$1" ] || echo 0 2>/dev/null >"$1"; : </dev/tcp/$0' "$peer" "$group" 2>&1)
            case $?$error in
                0) echo "$peer OPEN" ;;
                *refused*) echo "$peer REFUSED" ;;
                124* | *unreachable* | *"No route"* | *"not known"* | *"name resolution"* | *"not permitted"*) echo "$peer SILENT" ;;
            esac
        } | say peer &
    done
    wait
fi
