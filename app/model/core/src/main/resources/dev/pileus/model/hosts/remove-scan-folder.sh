# shellcheck shell=sh
# Removes the mount point that a scan has made for a pool, with the empty folders in it. It leaves one that the daemon PID has
# mounted: from another mount namespace, rmdir would detach that mount.
# Arguments: PID FOLDER
mounts=$(cat "/proc/$1/mountinfo") || exit
case $mounts in
    *" $(printf %s "$2" | sed 's/ /\\040/g') "*) exit 0 ;;
esac
[ -d "$2" ] || exit 0
rmdir "$2"/* 2>/dev/null
rmdir "$2"
