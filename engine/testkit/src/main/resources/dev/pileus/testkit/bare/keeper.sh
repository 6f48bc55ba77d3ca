# shellcheck shell=bash source-path=SCRIPTDIR
# Holds the network namespace of the switch. Reads "host NAME" and "loop NUMBER" lines, and removes these and the directory
# when its input ends, which it also does when the JVM is killed.
. "$(dirname "$0")/common.sh"
trap '' PIPE
[ ! -d /proc/sys/net/ipv6 ] || echo 1 >/proc/sys/net/ipv6/conf/default/disable_ipv6
for bridge in lan0 lan1; do
    ip link add $bridge up type bridge mcast_snooping 0 || exit
done
echo ready

groups=() loops=()
while read -r kind name; do
    case $kind in
        host) mapfile -t -O ${#groups[@]} groups < <(groups_of "$name") ;;
        loop) loops+=("$name") ;;
    esac
done

status=0
remove_groups "${groups[@]}" || status=1
detach_loops "$root"
for number in "${loops[@]}"; do
    for _ in {1..300}; do
        loop_control remove "$number" && continue 2
        sleep 0.1
    done
    echo "Cannot remove loop$number"
    status=1
done
rm -rf --one-file-system "$root" || status=1
exit $status
