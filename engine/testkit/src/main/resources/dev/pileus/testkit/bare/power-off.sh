# shellcheck shell=bash source-path=SCRIPTDIR
# Ends all that runs on a host, and releases what a real server loses with its power. Arguments: HOST SWITCH NUMBER
. "$(dirname "$0")/common.sh"
for lan in 0 1; do
    nsenter --net="$2" ip link delete "port$3-$lan" 2>/dev/null
done
mapfile -t groups < <(groups_of "$1")
remove_groups "${groups[@]}" || exit
detach_loops "$root/$1"
