#!/bin/bash
# The lsblk of a host. The kernel lists the devices of the machine and of all hosts; this lists the host's disks and the loop
# devices on its files, so that no test can choose another's.
[[ " $* " != *" /dev/"* ]] || exec /usr/bin/lsblk "$@"
own=()
while read -r device filesystem inode file; do
    if [[ -b $device && ($device = /dev/loop???? || $(stat --format '%Hd:%Ld %i' "$file" 2>/dev/null) = "$filesystem $inode") ]]; then
        own+=("$device")
    fi
done < <(losetup --list --noheadings --output NAME,BACK-MAJ:MIN,BACK-INO,BACK-FILE | sort --version-sort)
# no device has this major number
[ ${#own[@]} -gt 0 ] || own=(--include 4095)
exec /usr/bin/lsblk "$@" "${own[@]}"
