# shellcheck shell=bash source-path=SCRIPTDIR
# Process 1 of a host: connects it, mounts its root and becomes its init. Arguments: HOST SWITCH NUMBER ADDRESS SYSTEMD|SCRIPT
set -e
. "$(dirname "$0")/common.sh"
[ $$ = 1 ]
umask 022
name=$1 switch=$2 number=$3 address=$4 init=$5
home=$root/$name
new=$home/root

connect() {
    local lan
    for lan in 0 1; do
        ip link add eth$lan address "02:70:00:00:0$lan:$(printf %02x "$number")" type veth peer name "port$number-$lan" netns "$switch"
        nsenter --net="$switch" ip link set "port$number-$lan" master lan$lan up
    done
    ip -batch - <<END
link set lo up
address add $address/24 broadcast + dev eth0
link set eth0 up
route add 224.0.0.0/4 dev eth0
END
    echo "$name" >/proc/sys/kernel/hostname
}

mount_root() {
    local state
    rm -rf "$home/work"
    mkdir -p "$home"/{upper,work,root}
    mount -t overlay overlay -o "lowerdir=/,upperdir=$home/upper,workdir=$home/work,index=off,volatile" "$new"
    for state in pileus ceph incus lxd; do
        mkdir -p "$home/$state" "$new/var/lib/$state"
        mount --bind "$home/$state" "$new/var/lib/$state"
    done
    mount -t tmpfs -o mode=755 tmpfs "$new/run"
}

mount_devices() {
    local dev=$new/dev
    mount -t tmpfs -o mode=755 tmpfs "$dev"
    mkdir "$dev"/{pts,shm,net}
    cp -a /dev/{null,zero,full,random,urandom,tty,loop-control} "$dev"
    mknod -m 666 "$dev/fuse" c 10 229
    mknod -m 666 "$dev/net/tun" c 10 200
    for loop in {0..31}; do mknod -m 660 "$dev/loop$loop" b 7 "$loop"; done
    cp -a "$home/disks/." "$dev"
    mount -t devpts -o newinstance,ptmxmode=666,mode=620,gid=5 devpts "$dev/pts"
    mount -t tmpfs tmpfs "$dev/shm"
    ln -s pts/ptmx "$dev/ptmx"
}

read_only() {
    mount --bind -o ro "$1" "$1"
}

# Only the settings of the host's own network stay writable.
mount_kernel() {
    local target type options whole=$new/run/kernel
    mount -t proc proc "$new/proc"
    mount -t sysfs sysfs "$new/sys"
    # a user namespace may mount these file systems only if it inherits a mount of which nothing is covered
    mkdir -m 700 "$whole" "$whole"/{proc,sys}
    mount -t proc proc "$whole/proc"
    mount -t sysfs sysfs "$whole/sys"
    read_only "$new/proc/sys"
    [ ! -e "$new/proc/sysrq-trigger" ] || read_only "$new/proc/sysrq-trigger"
    mount --bind "$whole/proc/sys/net" "$new/proc/sys/net"
    cat /proc/sys/kernel/random/uuid >"$whole/boot_id"
    mount --bind -o ro "$whole/boot_id" "$new/proc/sys/kernel/random/boot_id"
    mount -o remount,bind,ro "$new/sys"
    mount --bind "$whole/sys/devices/virtual/net" "$new/sys/devices/virtual/net"
    grep ' /sys/fs/cgroup' /proc/self/mounts | while read -r _ target type options _; do
        mkdir -p "$new$target"
        mount -t "$type" -o "rw,${options#r[ow],}" "$type" "$new$target"
    done
}

# Deletes the programs that shut a machine down from the host's overlay, and installs the kit's own under their names.
replace_systemd() {
    # shellcheck disable=SC2016 # The shell in the new root expands these.
    chroot "$new" bash -ec 'rm -f {/usr,}/{bin,sbin}/{systemctl,reboot,shutdown,poweroff,halt,telinit,init} /lib/systemd/systemd{,-shutdown}
        for name in reboot shutdown poweroff halt; do ln -s /usr/bin/systemctl /usr/sbin/$name; done'
    # each login would run this machine's, which may wait for a lock file that the overlay has preserved
    chroot "$new" rm -f /root/.bashrc
    install "$root/systemctl.sh" "$new/usr/bin/systemctl"
    install -D "$root/init.sh" "$new/etc/testkit/init"
    cp "$root"/ssh/{sshd_config,host,authorized} "$new/etc/testkit/"
}

connect
mount_root
if [ ! -e "$home/installed" ]; then
    chroot "$new" bash -s "$name" "$(tr -d - </proc/sys/kernel/random/uuid)" <"$root/install.sh"
    [ ! -e "$home/pileus-engine" ] || install "$home/pileus-engine" "$new/usr/bin/"
    install "$root/lsblk.sh" "$new/usr/local/bin/lsblk"
    [ "$init" = SYSTEMD ] || replace_systemd
    touch "$home/installed"
fi
mount_devices
mount_kernel
cd "$new"
mkdir run/machine
pivot_root . run/machine
cd /
umount --lazy /run/machine
rmdir /run/machine
mount --make-rshared /
# hides the only mount of /proc whose sysrq-trigger is writable
[ "$init" = SYSTEMD ] || mount -t tmpfs -o ro tmpfs /run/kernel
echo booting
[ "$init" = SYSTEMD ] || exec "${restricted[@]}" env -i /etc/testkit/init
exec "${restricted[@]}" env -i container=pileus-testkit /lib/systemd/systemd --unit=multi-user.target --log-target=journal
