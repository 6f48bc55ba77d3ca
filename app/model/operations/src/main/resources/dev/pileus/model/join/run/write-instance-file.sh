# shellcheck shell=sh
# Gives an instance on an old pool the backup.yaml from which a recovery registers it, and keeps the former file. Exits
# with 3, and changes nothing, if that file belongs to another instance of the same name.
# Arguments: DRIVER SOURCE VOLUME NAME UUID CONTENT, where VOLUME is a path such as containers/web.
driver=$1 source=$2 volume=$3 name=$4 uuid=$5 content=$6

# Arguments: FOLDER NAME UUID; the content comes on standard input.
write=$(
    cat <<'SCRIPT'
cd "$1"
if [ -e backup.yaml ]; then
    old=$(sed -En '/^(container|instance):/,/^[a-z]/p' backup.yaml)
    if echo "$old" | grep -qxE " {2,4}name: \"?$2\"?" && echo "$old" | grep -qF volatile.uuid: && ! echo "$old" | grep -qF "volatile.uuid: $3"; then
        exit 3
    fi
    [ -e backup.yaml.stale ] || cp -p backup.yaml backup.yaml.stale
fi
umask 277
cat >backup.yaml.new
sync backup.yaml.new
mv backup.yaml.new backup.yaml
SCRIPT
)

# The mount ends with its namespace. Arguments: DEVICE FOLDER
write_mounted() { unshare --mount sh -ec "mount -t $driver \"\$4\" /mnt; $write" - "/mnt/$2" "$name" "$uuid" "$1"; }

printf '%s\n' "$content" | if [ "$driver" = zfs ]; then
    write_mounted "$source/$volume" .
elif [ -d "$source" ]; then
    sh -ec "$write" - "$source/$volume" "$name" "$uuid"
elif [ -e "$source" ]; then
    write_mounted "$source" "$volume"
else
    write_mounted "UUID=$source" "$volume"
fi
