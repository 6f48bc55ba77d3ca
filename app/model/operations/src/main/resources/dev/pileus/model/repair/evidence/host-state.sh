# shellcheck shell=sh
# Prints what a member's host knows about its daemon, as lines of the form "pileus:KEY VALUE". It writes no file, since
# the disk may be full, and never uses the daemon's socket, which would make systemd start the daemon.
# Arguments: ADDRESS "HOST/PORT..." STATE-DIRECTORY...
export LC_ALL=C
PATH=$PATH:/usr/sbin:/sbin
address=$1 peers=$2
shift 2
say() { sed "s/^/pileus:$1 /"; }
echo
date +%s | say time
ip -o address 2>/dev/null | awk '{ sub("/.*", "", $4); print $4 }' | head -n 2000 | say address
case $address in '['*) ;; *[!0-9.:]*)
    timeout 5 getent ahosts "${address%:*}" | awk '$2 == "STREAM" { print $1 }' | say resolved ;;
esac

# Without its disk, a daemon begins anew in the empty mount point.
mount_points=$(
    exec 2>/dev/null
    findmnt --fstab -lno TARGET
    [ ! -d /sys/module/zfs ] || timeout 3 zfs list -H -o canmount,mountpoint | sed -n 's/^on\t//p'
    sed -n 's/^Where=//p' /etc/systemd/system/*.mount
)
for candidate; do
    [ ! -L "$candidate" ] || [ -e "$candidate" ] || readlink "$candidate"
    echo "$mount_points" | grep ^/ | while IFS= read -r target; do
        case $(readlink -m "$candidate/database")/ in "$target"/*) timeout 3 mountpoint -q "$target" || echo "$target" ;; esac
    done
done | say unmounted

# A host that has moved from LXD to Incus has both directories, so the newer database counts.
state=
for candidate; do
    if cat "$candidate"/database/local.db "$candidate"/database/local.db-wal 2>/dev/null | grep -aqF "$address" &&
        { [ -z "$state" ] || [ -n "$(find "$candidate/database/local.db" -newer "$state/database/local.db")" ]; }; then
        state=$candidate
    fi
done
for candidate; do
    [ -n "$state" ] || [ ! -d "$candidate/database" ] || state=$candidate
done
[ -n "$state" ] || exit 0
echo "$state" | say directory
cd "$state" || exit

if [ -e daemon.lock ]; then
    product=PILEUS units=pileus-engine:/var/lib/pileus/engine files=daemon.log
elif [ -e devlxd ] && [ ! -e guestapi ]; then
    product=LXD units="snap.lxd.daemon:/var/snap/lxd/common/lxd lxd:/var/lib/lxd" files="logs/lxd.log /var/log/lxd/lxd.log"
else
    product=INCUS units=incus:/var/lib/incus files="logs/incusd.log /var/log/incus/incusd.log /var/log/incus/incus.log"
fi
echo $product | say product

# The daemon is the process that has this database open; a container may run another one under the same path.
database=$(stat -Lc %d:%i database/local.db)
grep -lsxE 'incusd|lxd|java|pileus.*' /proc/[0-9]*/comm | cut -d/ -f3 | while read -r pid; do
    find "/proc/$pid/fd" -lname '*/local.db' -exec stat -Lc %d:%i {} + 2>/dev/null | grep -qxF "$database" || continue
    echo "$pid" | say pid
    sed 's/.*) //' "/proc/$pid/stat" | awk -v now="$(cut -d. -f1 /proc/uptime)" '{ print $1, now - int($20 / 100) }' | say process
    if [ "$state" = /var/snap/lxd/common/lxd ]; then
        sed -n 's/^version: //p' /snap/lxd/current/meta/snap.yaml
    elif [ $product = LXD ]; then
        timeout 3 "/proc/$pid/exe" --version
    fi 2>/dev/null | say version
    readlink "/proc/$pid/exe" | grep ' (deleted)$' | say pending
done

timeout 3 stat -fc '%f %S %d %c' database | say space
timeout 3 du -sk database | cut -f1 | say size
[ ! -e database/patch.global.sql ] || echo "=$(head -c 4000 database/patch.global.sql)" | say patch
[ ! -e database/patch.local.sql ] || echo patch | say pending
[ ! -e database/global/identity ] || echo yes | say identity
[ ! -d pileus-renewal ] || echo yes | say renewal
find database/global -maxdepth 1 -name 'corrupt-*' 2>/dev/null | head -n 20 | say corrupt
if [ ! -e database/local.db ]; then echo MISSING; elif ! head -c 1 database/local.db >/dev/null 2>&1; then echo UNREADABLE; fi | say local
for file in . database database/global database/local.db; do
    [ ! -e $file ] || [ -w $file ] || readlink -f $file
done | say readonly
timeout 3 ss -Hltnp "sport = :${address##*:}" 2>/dev/null | awk '{ print $4, $6 }' | head -n 20 | say listener
for name in server cluster; do
    sed -n '/BEGIN CERTIFICATE/,/END CERTIFICATE/p' $name.crt 2>/dev/null | head -n 200 | say $name
    if command -v openssl >/dev/null && [ -e $name.crt ]; then
        [ "$(openssl x509 -noout -pubkey -in $name.crt 2>&1)" = "$(openssl pkey -pubout -in $name.key 2>&1)" ] || echo $name | say badpair
    fi
done

unit=
for known in $units; do
    name=${known%:*}.service
    if definition=$(timeout 3 systemctl cat "$name" 2>/dev/null) && {
        [ "$(stat -Lc %d:%i "${known#*:}" 2>/dev/null)" = "$(stat -c %d:%i .)" ] || echo "$definition" | grep -qwF "$state"
    }; then
        unit=$name
    fi
done
if [ -n "$unit" ]; then
    timeout 3 systemctl show -p Id,LoadState,ActiveState,SubState,MainPID,InvocationID,NRestarts,Result,ExecMainCode,ExecMainStatus \
        -p ExecMainStartTimestampMonotonic,ExecMainExitTimestampMonotonic "$unit" | say unit
    timeout 3 journalctl -q -n 20 -o cat "UNIT=$unit" | grep -E "^$unit: Failed (to|at step) " | grep -v 'Failed to run\|Failed to spawn' | tail -n 1 | say manager
    # The bridges' dnsmasq belongs to the unit, and logs every lease.
    timeout 6 journalctl -q -n 2000 -o json --output-fields=MESSAGE,_SYSTEMD_INVOCATION_ID,_COMM "_SYSTEMD_UNIT=$unit" |
        grep -vF '"_COMM":"dnsmasq"' | tail -n 200 | say journal
fi
for file in $files; do
    if [ -s "$file" ]; then
        tail -c 65536 "$file" | tr -d '\000' | tail -n 40 | cut -c 1-1000 | say file
        break
    fi
done

if command -v bash >/dev/null; then
    for peer in $peers; do
        {
            # shellcheck disable=SC2016 # The inner shell expands it.
            error=$(timeout 4 bash -c ': </dev/tcp/$0' "$peer" 2>&1)
            case $?$error in
                0) echo "$peer OPEN" ;;
                *refused*) echo "$peer REFUSED" ;;
                124* | *unreachable* | *"No route"*) echo "$peer SILENT" ;;
            esac
        } | say peer &
    done
    wait
fi
