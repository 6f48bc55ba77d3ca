# shellcheck shell=bash source-path=SCRIPTDIR
# Attaches a sparse file to a new loop device, keeps its nodes for a host and prints its number. Arguments: HOST BYTES PARTITIONS
set -e
. "$(dirname "$0")/common.sh"
number=1000
until loop_control add $number; do
    number=$((number + 1))
    [ $number -lt 2000 ]
done
echo $number
file=$root/disk$number.img
truncate --size "$2" "$file"
losetup --partscan "/dev/loop$number" "$file"
if [ "$3" -gt 0 ]; then
    for ((partition = 1; partition <= $3; partition++)); do
        sgdisk --new "$partition:0:+$(($2 / 1024 / ($3 + 1)))K" "$file" >&2
    done
    # the kernel may lack the parsers of partition tables
    partx --update "/dev/loop$number"
fi
for device in /sys/block/loop$number{,/loop"$number"p*}; do
    [ -e "$device/dev" ] || continue
    IFS=: read -r major minor <"$device/dev"
    mknod -m 660 "$root/$1/disks/${device##*/}" b "$major" "$minor"
done
