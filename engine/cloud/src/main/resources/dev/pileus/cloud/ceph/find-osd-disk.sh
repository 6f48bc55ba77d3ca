#!/bin/sh
# Finds the disk of an OSD by its BlueStore label, and creates a device node for Ceph's user.
# Usage: find-osd-disk.sh OSD_UUID USUAL_PATH NODE
set -eu
uuid=$1
usual=$2
node=$3

has_label() {
    [ -b "$1" ] && [ "$(head -c 59 "$1" 2>/dev/null | tail -c 36 | tr -d '\000')" = "$uuid" ]
}

# Skips the devices that hold volumes of instances: reading one can block while Ceph is down.
other_disks() {
    for entry in /sys/block/*; do
        name=${entry##*/}
        case $name in
        rbd* | nbd* | drbd* | zd* | dm-* | sr*) ;;
        loop*) case $usual in /dev/loop*) echo "/dev/$name" ;; esac ;;
        *) echo "/dev/$name" ;;
        esac
    done
}

use() {
    mkdir -p "${node%/*}"
    # shellcheck disable=SC2046 # the major and the minor number are two words
    mknod -m 600 "$node" b $(stat -L -c '0x%t 0x%T' "$1")
    chown ceph:ceph "$node"
    exit 0
}

rm -f "$node"
# A disk can appear late during the boot.
for _ in $(seq 30); do
    if has_label "$usual"; then use "$usual"; fi
    for disk in $(other_disks); do
        if has_label "$disk"; then use "$disk"; fi
    done
    sleep 1
done
echo "No disk has the label of OSD $uuid. It was $usual." >&2
exit 1
