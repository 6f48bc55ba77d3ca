#!/bin/bash
# Process 1 of a host without systemd: starts sshd and the daemon. Its exit kills all else on the host, and asks for a new boot.
export PATH=/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin HOME=/root LANG=C.UTF-8
exec >>/var/log/testkit.log 2>&1
echo "Boot $(cat /proc/sys/kernel/random/boot_id) at $(date +%T)"
# Without ARP, packets to a host that is off or cut off vanish, as they do behind a router.
for number in 2 {10..20}; do
    ip neighbour replace "10.232.0.$number" lladdr "02:70:00:00:00:$(printf %02x "$number")" dev eth0 nud permanent
done
mkdir /run/sshd /run/testkit
mkfifo /run/testkit/reboot
/usr/sbin/sshd -E /var/log/testkit-sshd.log -f /etc/testkit/sshd_config
systemctl start
touch /run/testkit/booted
cat /run/testkit/reboot
exit 133
