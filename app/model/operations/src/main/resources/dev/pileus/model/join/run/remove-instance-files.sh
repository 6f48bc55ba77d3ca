# shellcheck shell=sh
# Removes the files that write-instance-file.sh has put into the mount points of a pool's volumes.
# Arguments: STATE-DIRECTORY POOL FIRST-LINE
for file in "$1/storage-pools/$2"/*/*/backup.yaml; do
    if [ -f "$file" ] && [ "$(head -n 1 "$file")" = "$3" ] && ! mountpoint -q "${file%/*}"; then
        rm -f "$file" "$file.stale"
    fi
done
