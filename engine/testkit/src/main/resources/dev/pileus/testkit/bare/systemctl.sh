#!/bin/bash
# Replaces systemctl, reboot and their like on a host without systemd. Every unit stands for the host's daemon. It acts only
# through files in /run/testkit, which init.sh creates, so it can do nothing on another machine.
cd /run/testkit || exit
verb=${0##*/}
[ "$verb" != systemctl ] || verb=$1
case $verb in
    reboot) echo "Reboot at $(date +%T)" >reboot ;;
    start)
        touch wanted
        [ ! -e /etc/testkit/daemon ] || setsid --fork flock --nonblock --close running systemctl supervise </dev/null >>/var/log/testkit.log 2>&1
        ;;
    supervise)
        while [ -e wanted ]; do
            sh -c 'echo $$ >pid; cd /; . /etc/testkit/daemon' && break
            sleep 0.2
        done
        rm -f pid
        ;;
    stop)
        rm -f wanted
        # Incus ignores SIGTERM while it waits for a quorum.
        for signal in TERM KILL; do
            [ ! -e pid ] || kill -$signal "$(cat pid)"
            flock --wait 10 running true && exit
        done
        exit 1
        ;;
    *)
        echo "The test kit does not simulate: ${0##*/} $*" >&2
        exit 1
        ;;
esac
