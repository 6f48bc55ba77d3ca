# shellcheck shell=sh
# Defines functions that print a host's traits as lines of the form "pileus:KEY VALUE", and change nothing.
export LC_ALL=C
say() { sed "s/^/pileus:$1 /"; }
echo

id_ranges() {
    for file in subuid subgid; do
        awk -F: '$1 ~ /^(root|0)$/ { print $2 ":" $3 }' "/etc/$file" 2>/dev/null | say $file
    done
}

sysctls() { # NAME...
    for name; do
        sed "s/^/$name /" "/proc/sys/$(echo "$name" | tr . /)" 2>/dev/null | say sysctl
    done
}

kernels() {
    uname -r | say running
    for file in /boot/vmlinuz-*; do
        [ ! -e "$file" ] || echo "${file#/boot/vmlinuz-}" | say installed
    done
    [ ! -e /run/reboot-required ] || echo yes | say reboot
}

# Simulates an upgrade without apt's locks, caches and logs. A list's ctime is the time of its download.
packages() {
    fetched=$(stat -c %Z /var/lib/apt/lists/*Packages* 2>/dev/null | sort -n | tail -n 1)
    [ -n "$fetched" ] || return 0
    plan=$(timeout 40 apt-get -s -o Debug::NoLocking=1 -o Dir::Cache::pkgcache= -o Dir::Cache::srcpkgcache= \
        -o Dir::Log::Planner= --with-new-pkgs upgrade 2>/dev/null) || return 0
    echo $(($(date +%s) - fetched)) | say lists
    echo "$plan" | awk '$1 == "Inst" { print $2 }' | say pending
}
