#!/bin/bash
# Starts and stops Ceph and OVN daemons on a host of ServiceHosts. The arguments name a function.
set -euo pipefail
cd "$OVN_RUNDIR"
# Incus 7 needs a newer OVN than Debian 12 has, so it comes from the root that .ci/install-incus7 makes.
system=/opt/incus7/debian

stop() {
    local name
    for name; do kill "$(cat "$name.pid")"; done
}

install_osd() { # ADDRESS
    local uuid
    uuid=$(cat /proc/sys/kernel/random/uuid)
    ceph-authtool --create-keyring osd.keyring --gen-key --name "osd.$(ceph osd new "$uuid" | tee osd.id)" \
        --cap mon 'allow *' --cap mgr 'allow *' --cap osd 'allow *'
    ceph auth import --in-file osd.keyring
    mkdir osd
    start_osd "$1" --mkfs --osd-uuid "$uuid"
    start_osd "$1"
}

start_osd() { # ADDRESS [OPTION...]
    ceph-osd --id "$(cat osd.id)" --osd-data "$PWD/osd" --keyring "$PWD/osd.keyring" --pid-file "$PWD/osd.pid" \
        --osd-fast-shutdown=false --public-addr "$1" --cluster-addr "$@" >>osd.out 2>&1
}

daemon() { # NAME COMMAND...
    "${@:2}" --detach -vconsole:off -vsyslog:off --pidfile="$PWD/$1.pid" --log-file="$PWD/$1.log"
}

start_databases() {
    daemon nb ovsdb-server "$PWD/nb.db" --remote=ptcp:6641 --unixctl="$PWD/ovnnb_db.ctl"
    daemon sb ovsdb-server "$PWD/sb.db" --remote=ptcp:6642 --unixctl="$PWD/ovnsb_db.ctl"
}

create_database() { # NAME SCHEMA OWN FIRST
    if [ "$3" = "$4" ]; then
        ovsdb-tool --election-timer=4000 create-cluster "$1.db" "$system/usr/share/ovn/ovn-$1.ovsschema" "$3"
    else
        ovsdb-tool join-cluster "$1.db" "$2" "$3" "$4"
    fi
}

# A gateway becomes active only while its tunnels work. Without the kernel's datapath, they must end on a switch.
connect_tunnels() { # ADDRESS
    ip link add tunnels link eth0 arp off up type macvlan mode bridge
    ovs-vsctl add-br br-tunnels -- add-port br-tunnels tunnels -- set bridge br-tunnels datapath_type=netdev \
        other_config:hwaddr="$(cat /sys/class/net/tunnels/address)"
    ip address add "$1/24" dev br-tunnels
    ip link set br-tunnels up
}

install_ovn() { # ADDRESS FIRST_ADDRESS NORTHBOUND SOUTHBOUND
    local program libraries=$system/usr/lib/x86_64-linux-gnu
    mkdir bin
    for program in bin/ovs{db-tool,-vsctl} bin/ovn-{appctl,northd,controller} sbin/ovsdb-server lib/openvswitch-switch/ovs-vswitchd; do
        echo -e "#!/bin/sh\nexec $libraries/ld-linux-x86-64.so.2 --library-path $libraries $system/usr/$program \"\$@\"" |
            install /dev/stdin "bin/${program##*/}"
    done
    create_database nb OVN_Northbound "tcp:$1:6643" "tcp:$2:6643"
    create_database sb OVN_Southbound "tcp:$1:6644" "tcp:$2:6644"
    start_databases
    ovsdb-tool create switch.db "$system/usr/share/openvswitch/vswitch.ovsschema"
    daemon db ovsdb-server "$PWD/switch.db" --remote="punix:$PWD/db.sock"
    # The datapath netdev needs no kernel module.
    ovs-vsctl --no-wait init -- set open . external_ids:{system-id="$HOSTNAME",ovn-remote="\"$4\""} \
        external_ids:ovn-{encap-type=geneve,encap-ip="203.0.113.${1##*.}",bridge-datapath-type=netdev}
    daemon switch ovs-vswitchd --disable-system
    connect_tunnels "203.0.113.${1##*.}"
    daemon northd ovn-northd --ovnnb-db="$3" --ovnsb-db="$4"
    daemon ovn-controller ovn-controller
    ovs-vsctl --timeout=60 wait-until bridge br-int -- add-br br-uplink -- set bridge br-uplink datapath_type=netdev
}

"$@"
