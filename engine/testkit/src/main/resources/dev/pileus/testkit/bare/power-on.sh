# shellcheck shell=bash source-path=SCRIPTDIR
# Creates the control groups and namespaces of a host, and boots it there. Arguments: those of boot.sh
set -e
. "$(dirname "$0")/common.sh"
for group in $(groups_of "$1"); do
    mkdir "$group"
    if [ -e "$group/cpuset.cpus" ] && [ -e "$group/tasks" ]; then
        cat "$group/../cpuset.cpus" >"$group/cpuset.cpus"
        cat "$group/../cpuset.mems" >"$group/cpuset.mems"
    fi
    # by default, a whole host would weigh as much as one thread outside
    [ ! -e "$group/cpu.shares" ] || echo 4096 >"$group/cpu.shares"
    join_group "$group"
done
exec setsid unshare --net --mount --uts --ipc --pid --cgroup --fork --kill-child --propagation private bash "$root/boot.sh" "$@"
