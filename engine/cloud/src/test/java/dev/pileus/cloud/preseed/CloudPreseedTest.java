package dev.pileus.cloud.preseed;

import static dev.pileus.cloud.preseed.PreseedSamples.GIB;
import static dev.pileus.cloud.preseed.PreseedSamples.free;
import static dev.pileus.cloud.preseed.PreseedSamples.host;
import static dev.pileus.cloud.preseed.PreseedSamples.read;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.pileus.cloud.CloudException;
import dev.pileus.cloud.CloudSpec;
import dev.pileus.cloud.CloudSpec.Network;
import dev.pileus.cloud.DiskChoice;
import dev.pileus.cloud.preseed.CloudPreseed.NamedDisk;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class CloudPreseedTest {
    @Test
    void readsTheKeysOfMicroCloud() {
        var preseed =
                read(
                        """
                        initiator: a
                        lookup_subnet: 192.0.2.77/24
                        lookup_timeout: 30
                        session_passphrase: one two three four
                        session_timeout: 0
                        systems:
                        - name: a
                          address: 192.0.2.5
                          storage:
                            local: {path: /dev/sdb, wipe: true, encrypt: false}
                            ceph:
                            - path: /dev/sdc
                            - path: loop,4G,2
                        ceph: {cephfs: true, internal_network: "2001:DB8:0::5/64"}
                        """);

        assertThat(preseed.session())
                .isEqualTo(
                        new CloudPreseed.Session(
                                "a",
                                "",
                                "192.0.2.0/24",
                                "one two three four",
                                Optional.of(Duration.ofSeconds(30)),
                                Optional.empty()));
        var system = preseed.systems().getFirst();
        assertThat(system.local()).contains(new NamedDisk("/dev/sdb", 0, true));
        var file = new NamedDisk("", 4 * GIB, false);
        assertThat(system.osds()).containsExactly(new NamedDisk("/dev/sdc", 0, false), file, file);
        assertThat(preseed.ceph().internalNetwork()).isEqualTo("2001:db8::/64");
        assertThat(preseed.toString()).doesNotContain("three");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '~',
            textBlock =
                    """
                    version: 2                                        ~ reads version 1
                    sytems: []                                        ~ "sytems" is not known
                    ovn: {ipv4_gateway: 192.0.2.1/24}                 ~ does not set up OVN
                    systems: [{name: a, ovn_uplink_interface: eth1}]  ~ does not set up OVN
                    storage: {ceph: [{find: size > 1, encrypt: yes}]} ~ cannot encrypt
                    systems: [{name: a}, {name: A}]                   ~ appears twice
                    systems: [{name: a.example.org}]                  ~ without its domain
                    systems: [{address: 192.0.2.1}]                   ~ "name" needs a value
                    systems: [{name: a, address: 192.0.2}]            ~ must be an IP address
                    systems: [{name: a, address: 192.0.2.010}]        ~ must be an IP address
                    lookup_subnet: 192.0.2.0/33                       ~ must be a subnet
                    lookup_timeout: -1                                ~ negative
                    lookup_timeout: 5m                                ~ whole number
                    local_driver: ext4                                ~ zfs, btrfs, lvm, dir, none
                    network: {type: bridge, underlay: 10.0.0.0/16}    ~ only a fan
                    systems: [{name: a, storage: {ceph: [{path: sdb}]}}]         ~ must be a device
                    systems: [{name: a, storage: {ceph: [{path: "loop,4,3"}]}}]  ~ must be a device
                    systems: [{name: a, storage: {local: {path: "loop,4G,2"}}}]  ~ only one loop file
                    storage: {ceph: [{find: size > 1, find_min: 3, find_max: 2}]} ~ is less than
                    storage: {ceph: [{find: size > 1 &&}]}            ~ cannot be read
                    storage: {ceph: [{find: size > big}]}             ~ not a usable size
                    storage: {ceph: [{find: model == Acme Fast}]}     ~ cannot be read
                    storage: {ceph: [{find: model != Acme*}]}         ~ Use % for any text
                    storage: {ceph: [{find: type != sada}]}           ~ nvme, ssd, hdd, loop
                    storage: {ceph: [{find: type > hdd}]}             ~ only a size
                    storage: {ceph: [{find: rmp == 0}]}               ~ not "rmp"
                    storage: {ceph: [{find: rpm == 7k}]}              ~ whole number
                    storage: {ceph: [{find: removable != no}]}        ~ true, false
                    storage: {ceph: [{find: id == a || id == b && size > 1}]} ~ both && and ||
                    """)
    void refusesWithTheLineAndTheReason(String line, String reason) {
        assertThatThrownBy(() -> read("# a comment\n" + line))
                .isInstanceOf(CloudException.class)
                .hasMessageContaining("ine 2: ")
                .hasMessageContaining(reason);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '~',
            quoteCharacter = '`',
            textBlock =
                    """
                    size > 100GB                  ~ true
                    size > 100GiB                 ~ false
                    size>=100G&&type==NVMe        ~ true
                    size < 0.5 TiB && !id == sdb  ~ false
                    type == hdd || id == sd[a-c]  ~ true
                    model == 'acme %'             ~ true
                    model == "Acme"               ~ false
                    model != 'Acme Fast 900'      ~ false
                    model != ^Acme                ~ false
                    model == 900$                 ~ true
                    type == scsi                  ~ true
                    type == sata                  ~ false
                    block_size >= 4096            ~ true
                    block_size == 512             ~ false
                    device_id == %example-large   ~ true
                    removable == 0                ~ true
                    """)
    void comparesDisks(String find, boolean matches) {
        var disk =
                free("sdb", "nvme", 100)
                        .withAttributes(
                                Map.of(
                                        "type",
                                        "scsi",
                                        "block_size",
                                        "4096",
                                        "device_id",
                                        "scsi-example-large",
                                        "removable",
                                        "false"));

        assertThat(DiskFilter.parse(find, 1).test(disk)).isEqualTo(matches);
    }

    @Test
    void tellsTheInitiatorByNameOrAddress() {
        assertThat(read("initiator: A").isInitiator(host("a"))).isTrue();
        assertThat(read("initiator: b").isInitiator(host("a"))).isFalse();
        assertThat(read("initiator_address: 192.0.2.5").isInitiator(host("a"))).isTrue();
        assertThat(read("initiator_address: 192.0.2.50").isInitiator(host("a"))).isFalse();
        assertThat(read("version: 1").isInitiator(host("a"))).isTrue();
    }

    @Test
    void findsTheAddressOfAServerInTheLookupSubnet() {
        assertThat(read("lookup_subnet: 192.0.2.0/25").addressOf(host("a"))).contains("192.0.2.5");
        assertThatThrownBy(() -> read("lookup_subnet: 192.0.2.128/25").addressOf(host("a")))
                .hasMessage("a has no address in 192.0.2.128/25.");
        assertThatThrownBy(
                        () -> read("systems: [{name: a, address: 10.9.9.9}]").addressOf(host("a")))
                .hasMessage("a does not have the address 10.9.9.9.");
    }

    @Test
    void readsBackWhatItWritesWithStableDiskPaths() {
        var disk = free("sdb", "ssd", 100);
        var member =
                new CloudSpec.Member(
                        "no",
                        "192.0.2.5",
                        "rack: 1",
                        Optional.of(DiskChoice.loopFile(2, 1536L << 20)),
                        List.of(DiskChoice.of(disk, true)),
                        "");
        var fan = new Network(Network.Kind.FAN, "192.0.2.0/24");
        var ceph = new CloudSpec.Ceph(true, "192.0.2.0/24", "", 90);
        var spec = new CloudSpec("id", List.of(member), "", Optional.of(ceph), fan);

        var preseed = read(PreseedWriter.write(spec, List.of(host("no", disk))));

        assertThat(preseed.systems())
                .containsExactly(
                        new CloudPreseed.Server(
                                "no",
                                "192.0.2.5",
                                "rack: 1",
                                "",
                                Optional.of(new NamedDisk("", 1536L << 20, false)),
                                List.of(new NamedDisk("/dev/disk/by-id/wwn-sdb", 0, true))));
        assertThat(preseed.localDriver()).isEqualTo("none");
        assertThat(preseed.network()).contains(fan);
        assertThat(preseed.ceph())
                .isEqualTo(
                        new CloudPreseed.Ceph(
                                Optional.of(true), "192.0.2.0/24", "", Optional.of(90)));
        assertThat(preseed.session().passphrase()).isEmpty();
    }
}
