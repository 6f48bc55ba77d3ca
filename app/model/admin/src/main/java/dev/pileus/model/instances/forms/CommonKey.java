package dev.pileus.model.instances.forms;

import dev.pileus.model.text.Phrase;
import java.util.List;
import java.util.stream.Stream;

/// A key that forms show first, with the units and choices that the metadata lacks. These keys also
/// stand in for the metadata of instances and projects on servers that have none.
///
/// @param input a type of [FormKey], or the choices with commas
/// @param condition in the words of the metadata
record CommonKey(String scope, String section, String name, String input, String condition) {
    private static final String TABLE =
            """
            instance resources
              limits.cpu string
              limits.memory memory
              limits.processes count container
              limits.memory.hugepages bool machine

            instance boot
              boot.autostart bool
              boot.autostart.priority count
              boot.autostart.delay count
              boot.host_shutdown_timeout count
              cluster.evacuate auto,migrate,live-migrate,stop
              migration.stateful bool machine
              boot.mode uefi-secureboot,uefi-nosecureboot,bios machine

            instance security
              security.protection.delete bool
              security.privileged bool container
              security.nesting bool container
              security.idmap.isolated bool container
              security.secureboot bool machine

            instance cloud-init
              cloud-init.user-data blob
              cloud-init.vendor-data blob
              cloud-init.network-config blob

            project quotas
              limits.instances count
              limits.containers count
              limits.virtual-machines count
              limits.cpu count
              limits.memory size
              limits.disk size
              limits.processes count
              limits.networks count

            project features
              features.images bool
              features.profiles bool
              features.networks bool
              features.storage.volumes bool

            project restrictions
              restricted bool
              restricted.backups allow,block
              restricted.snapshots allow,block
              restricted.cluster.target allow,block
              restricted.containers.nesting allow,block
              restricted.containers.privilege unprivileged,isolated,allow
              restricted.devices.disk allow,managed,block
              restricted.devices.nic allow,managed,block
              restricted.devices.proxy allow,block
              restricted.devices.gpu allow,block

            network addresses
              ipv4.address address4
              ipv4.gateway string
              ipv4.nat bool
              ipv4.dhcp bool
              ipv4.dhcp.ranges ranges
              ipv6.address address6
              ipv6.nat bool
              dns.domain string
              dns.mode managed,dynamic,none

            network link
              network string
              parent string
              bridge.external_interfaces string
              bridge.mtu mtu
              mtu mtu
              vlan vlan

            storage pool
              source string
              size size
              volume.size size
              rsync.bwlimit string
              rsync.compression bool
              btrfs.mount_options string
              lvm.use_thinpool bool
              ceph.cluster_name string
              ceph.user.name string
              ceph.osd.pool_name string
              cephfs.cluster_name string
              cephfs.user.name string
            """;
    private static final List<CommonKey> ALL =
            Stream.of(TABLE.split("\n\n")).flatMap(CommonKey::parse).toList();

    private static Stream<CommonKey> parse(String block) {
        var lines = block.lines().map(line -> line.strip().split(" ", -1)).toList();
        var head = lines.getFirst();
        return lines.stream()
                .skip(1)
                .map(words ->
                        new CommonKey(
                                head[0],
                                head[1],
                                words[0],
                                words[1],
                                words.length > 2
                                        ? words[2].replace("machine", "virtual machine")
                                        : ""));
    }

    static List<CommonKey> of(FormTarget.Scope scope) {
        return ALL.stream().filter(key -> key.scope.equals(scope.id())).toList();
    }

    /// Returns whether servers without metadata have the key.
    boolean predatesMetadata() {
        return !name.equals("boot.mode");
    }

    /// Returns the key for a server that does not describe it.
    FormKey fallback() {
        return new FormKey(
                name,
                Phrase.verbatim(name),
                "",
                "",
                "",
                List.of(),
                new FormKey.Reach("", condition, false));
    }

    FormKey refine(FormKey told) {
        var title = Phrase.of("forms.key." + name);
        return input.contains(",")
                ? told.shownAs(title, "string", List.of(input.split(",")))
                : told.shownAs(title, input, List.of());
    }
}
