# shellcheck shell=bash
# Turns the copy of this machine's files into a new server. Runs in the root of the host, before its first boot. Arguments: HOST MACHINE-ID
set -e
[ "$(stat --file-system --format %T /)" = overlayfs ]

echo "$1" >/etc/hostname
rm -f /etc/{hosts,resolv.conf,machine-id,fstab,crypttab} /var/lib/dbus/machine-id
printf '127.0.0.1 localhost\n127.0.1.1 %s\n' "$1" >/etc/hosts
touch /etc/{resolv.conf,fstab}
echo "$2" >/etc/machine-id
echo root:1000000:1000000000 | tee /etc/subuid >/etc/subgid
grep -q ^pileus: /etc/group || echo pileus:x:64990: >>/etc/group

# Nothing starts by itself but what is enabled below.
units=/etc/systemd/system
rm -rf $units /etc/systemd/*.conf.d {/usr/local,/usr,}/lib/systemd/system/*.{wants,requires} \
    {/etc,/usr/local/lib,/usr/lib,/lib}/systemd/system-{generators,shutdown} /var/log/journal
mkdir -p $units /var/log/journal
cd $units
for unit in systemd-{udevd,udev-trigger,sysctl,modules-load,binfmt,timesyncd,networkd,resolved,logind,pstore,random-seed}.service \
    systemd-{remount-fs,repart,tmpfiles-setup-dev,tmpfiles-clean}.service systemd-journald-audit.socket \
    {modprobe@,getty@,console-getty,lxd,lxc,lxc-net,lxcfs,zfs-fuse,ssh}.service {incus,lxd}.socket {timers,getty,swap}.target tmp.mount; do
    ln -s /dev/null "$unit"
done
enable() { # TARGET UNIT...
    local target=$1 unit
    shift
    mkdir -p "$target.wants"
    for unit; do ln -s "/lib/systemd/system/$unit" "$target.wants/"; done
}
enable sysinit.target systemd-{journald,journal-flush,tmpfiles-setup}.service
mkdir systemd-tmpfiles-setup.service.d
printf '[Service]\nExecStart=\nExecStart=systemd-tmpfiles --create --prefix=/run\n' >systemd-tmpfiles-setup.service.d/run.conf
printf '[Journal]\nStorage=persistent\nReadKMsg=no\nAudit=\nRateLimitBurst=0\n' >/etc/systemd/journald.conf
printf '[Manager]\nDefaultTasksMax=infinity\nDefaultTimeoutStartSec=300\n' >/etc/systemd/system.conf

# Ceph is as its packages leave it.
if grep -q ^ceph: /etc/passwd; then
    rm -rf /etc/ceph/* /var/log/ceph/*
    install -d -o ceph -g ceph -m 750 /var/lib/ceph
    install -d -o ceph -g ceph /var/lib/ceph/{bootstrap-{mds,mgr,osd,rbd},crash,mds,mgr,mon,osd,tmp}
    enable multi-user.target ceph{,-mon,-mgr,-osd,-mds}.target
    enable ceph.target ceph-{mon,mgr,osd,mds}.target
fi
[ ! -e /opt/incus7/bin/incus ] || ln -sf /opt/incus7/bin/incus /usr/local/bin/incus
