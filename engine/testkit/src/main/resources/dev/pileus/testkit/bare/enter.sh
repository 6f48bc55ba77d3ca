# shellcheck shell=bash source-path=SCRIPTDIR
# Runs a command on a host, with the limits of its other processes. Arguments: HOST PID-OF-INIT WORD...
set -e
. "$(dirname "$0")/common.sh"
for group in $(groups_of "$1"); do
    [ ! -d "$group/init.scope" ] || group=$group/init.scope
    join_group "$group"
done
exec nsenter --target "$2" --net --mount --uts --ipc --pid --cgroup \
    "${restricted[@]}" --pdeathsig KILL env --default-signal --chdir /root "${@:3}"
