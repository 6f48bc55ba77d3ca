# Wraps what installers/package has laid out; the .deb files hold the same.
%global debug_package %{nil}
%global __os_install_post %{nil}
%global _build_id_links none
%global _binary_payload w9.zstdio

Name: pileus
Version: %{package_version}
Release: 1
Summary: Desktop console for LXD and Incus clusters
License: Apache-2.0
AutoReqProv: no
Requires: gtk3, libglvnd-glx, libXxf86vm, libXtst, pango, freetype, fontconfig
Recommends: lxc, busybox, google-noto-sans-cjk-fonts, openssh-clients
Suggests: restic

%description
Shows a cluster as a map of its members and does maintenance by drag and drop,
after showing what will happen. Brings its own Java runtime, and an engine that
runs a cluster on this computer to try things on (pileus --sandbox).

%package engine
Summary: Cluster member with the API of LXD and Incus
AutoReqProv: no
Requires: shadow-utils, systemd
Recommends: lxc, lxcfs, nftables, dnsmasq, squashfs-tools, xz, zstd
Suggests: btrfs-progs, attr, ceph-common, ceph-mon, ceph-mgr, ceph-osd, ceph-mds, ceph-fuse, qemu-img, qemu-block-rbd, xfsprogs, lvm2, device-mapper-persistent-data, e2fsprogs, zfs

%description engine
A daemon for servers: members with a replicated database, formed into a cluster
by the clients of Incus and LXD. Brings its own Java runtime.

%install
cp -a %{roots}/pileus/. %{roots}/pileus-engine/. %{buildroot}

%files
/usr/bin/pileus
/usr/lib/pileus
/usr/share/applications/pileus.desktop
/usr/share/icons/hicolor/*/apps/pileus.*
/usr/share/doc/pileus
/usr/share/bash-completion/completions/pileus
/usr/share/zsh/site-functions/_pileus
/usr/share/man/man1/pileus.1.gz

%files engine
/usr/bin/pileus-engine
/usr/lib/pileus-engine
/usr/lib/systemd/system/pileus-engine.service
/usr/lib/systemd/system/pileus-containers.service
/usr/lib/systemd/system/*.service.d
/usr/share/doc/pileus-engine
/usr/share/bash-completion/completions/pileus-engine
/usr/share/zsh/site-functions/_pileus-engine
/usr/share/man/man1/pileus-engine.1.gz

# $1 is how many versions are installed when the script ends
%post engine
getent group pileus >/dev/null || groupadd --system pileus
systemctl daemon-reload >/dev/null 2>&1 || :
if [ $1 -eq 1 ]; then
    systemctl preset pileus-engine.service >/dev/null 2>&1 || :
fi

%preun engine
if [ $1 -eq 0 ]; then
    test ! -S /var/lib/pileus/engine/unix.socket || pileus-engine shutdown --timeout 600 || :
    systemctl disable --now pileus-engine.service >/dev/null 2>&1 || :
    systemctl stop pileus-containers.service >/dev/null 2>&1 || :
    /usr/lib/pileus-engine/bin/stop-containers || :
    systemctl stop pileus-cloud.service >/dev/null 2>&1 || :
fi

%posttrans engine
systemctl start --no-block pileus-containers.service >/dev/null 2>&1 || :
systemctl try-restart pileus-engine.service >/dev/null 2>&1 || :
systemctl try-restart pileus-cloud.service >/dev/null 2>&1 || :
