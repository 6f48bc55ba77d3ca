# shellcheck shell=sh
# Gives an instance on an old pool the backup.yaml from which a recovery registers it, and keeps the former file.
# Arguments: STATE-DIRECTORY POOL DRIVER SOURCE VOLUME CONTENT, where VOLUME is a path such as containers/web.
set -e
mounted=$1/storage-pools/$2 driver=$3 source=$4 volume=$5 content=$6
# shellcheck disable=SC2016 # The inner shell expands it.
write='cd "$1"; [ ! -e backup.yaml ] || [ -e backup.yaml.stale ] || cp -p backup.yaml backup.yaml.stale
    umask 277; cat >backup.yaml.new; sync backup.yaml.new; mv backup.yaml.new backup.yaml'

if [ "$driver" = zfs ] || [ "$driver" = lvm ]; then
    # A recovery reads a file in the mount point of a volume before it mounts the volume, which thus stays as it is.
    mkdir -p "$mounted/$volume"
    printf '%s\n' "$content" | sh -ec "$write" - "$mounted/$volume"
elif [ -d "${source:-$mounted}" ]; then
    printf '%s\n' "$content" | sh -ec "$write" - "${source:-$mounted}/$volume"
else
    [ -e "$source" ] || source=UUID=$source
    # shellcheck disable=SC2016 # The inner shell expands it.
    printf '%s\n' "$content" | unshare --mount sh -ec 'mount -t btrfs "$2" /mnt; '"$write" - "/mnt/$volume" "$source"
fi
