package dev.pileus.model.definitions;

import static java.util.Map.entry;

import dev.pileus.api.ConfigKeys;
import dev.pileus.base.Subnet;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;

/// Lists the configuration keys of storage pools and networks.
public final class ConfigOptions {
    private static final String PER_MEMBER = "local";
    private static final String MARK = "*";

    private static final List<String> USUAL_NETWORKS =
            List.of("bridge", "macvlan", "sriov", "physical", "ovn");

    /// Keys that servers accept per member only, whatever their metadata says.
    private static final Set<String> ALWAYS_PER_MEMBER =
            Set.of(
                    "source",
                    "source.wipe",
                    "source.recover",
                    "zfs.pool_name",
                    "parent",
                    "acceleration.parent",
                    "bridge.external_interfaces",
                    "bgp.ipv4.nexthop",
                    "bgp.ipv6.nexthop");

    /// The name of a key group in LXD's configuration metadata. An entity with this group is a
    /// network type.
    private static final String LXD_NETWORK_GROUP = "network-conf";

    /// Fallback keys for servers without configuration metadata (Incus 6.0, LXD 5.0, older Pileus
    /// engines). A star marks member-specific keys.
    private static final Map<String, String> KNOWN =
            Map.ofEntries(
                    entry("storage-dir", "source* rsync.bwlimit rsync.compression"),
                    entry("storage-btrfs", "source* size* source.wipe* btrfs.mount_options"),
                    entry(
                            "storage-zfs",
                            "source* size* zfs.pool_name* source.wipe* zfs.clone_copy zfs.export"),
                    entry(
                            "storage-lvm",
                            "source* size* lvm.vg_name* lvm.thinpool_name* source.wipe* lvm.use_thinpool"
                                    + " lvm.thinpool_metadata_size"),
                    entry("storage-lvmcluster", "source* lvm.vg_name*"),
                    entry(
                            "storage-ceph",
                            "source* ceph.cluster_name ceph.user.name ceph.osd.pool_name ceph.osd.pg_num"
                                    + " ceph.osd.data_pool_name ceph.osd.force_reuse ceph.rbd.clone_copy"
                                    + " ceph.rbd.du ceph.rbd.features"),
                    entry(
                            "storage-cephfs",
                            "source* cephfs.cluster_name cephfs.user.name cephfs.path cephfs.fscache"
                                    + " cephfs.create_missing cephfs.meta_pool cephfs.data_pool"
                                    + " cephfs.osd_pg_num"),
                    entry(
                            "storage-cephobject",
                            "cephobject.cluster_name cephobject.user.name cephobject.radosgw.endpoint"
                                    + " cephobject.radosgw.endpoint_cert_file cephobject.bucket.name_prefix"),
                    entry(
                            "network-bridge",
                            "bridge.external_interfaces* ipv4.address ipv4.nat ipv4.dhcp ipv4.dhcp.ranges"
                                    + " ipv4.dhcp.expiry ipv4.dhcp.gateway ipv4.firewall ipv4.routes"
                                    + " ipv4.routing ipv6.address ipv6.nat ipv6.dhcp ipv6.dhcp.stateful"
                                    + " ipv6.dhcp.ranges ipv6.firewall ipv6.routes ipv6.routing"
                                    + " bridge.driver bridge.hwaddr bridge.mtu dns.domain dns.mode"
                                    + " dns.search raw.dnsmasq security.acls"),
                    entry("network-macvlan", "parent* mtu vlan gvrp"),
                    entry("network-sriov", "parent* mtu vlan"),
                    entry(
                            "network-physical",
                            "parent* mtu vlan gvrp ipv4.gateway ipv4.ovn.ranges ipv4.routes ipv6.gateway"
                                    + " ipv6.ovn.ranges ipv6.routes dns.nameservers ovn.ingress_mode"),
                    entry(
                            "network-ovn",
                            "network ipv4.address ipv4.nat ipv4.dhcp ipv6.address ipv6.nat ipv6.dhcp"
                                    + " ipv6.dhcp.stateful bridge.hwaddr bridge.mtu dns.domain dns.search"
                                    + " security.acls"));

    private ConfigOptions() {}

    /// Returns the network types in the server's configuration metadata, or the common types if it
    /// lists none. The metadata also has entities such as `network_zone`, which are no types.
    public static List<String> networkTypes(ConfigKeys told) {
        var usual =
                USUAL_NETWORKS.stream()
                        .filter(type -> groups(told, "network", type).findAny().isPresent());
        var others =
                told.configs().entrySet().stream()
                        .filter(entity -> entity.getValue().containsKey(LXD_NETWORK_GROUP))
                        .map(entity -> entity.getKey().replaceFirst("^network-", ""))
                        .sorted();
        var types = Stream.concat(usual, others).distinct().toList();
        return types.isEmpty() ? USUAL_NETWORKS : types;
    }

    /// Returns whether a pool or network is defined on each member before it is created. OVN
    /// networks are not: the OVN controllers span all members.
    static boolean isDefinedPerMember(String type) {
        return !type.equals("ovn");
    }

    /// Returns the keys that can be set when a storage pool or network is created.
    ///
    /// @param told the server's configuration metadata; may be empty
    /// @param kind `storage` or `network`
    /// @param type driver of a pool, type of a network
    public static List<ConfigOption> of(ConfigKeys told, String kind, String type) {
        var known = known(kind + "-" + type);
        var options = told(told, kind, type);
        // Also marks the keys that are known to be member-specific, since not every server's
        // metadata does.
        var own = known.stream().filter(ConfigOption::perMember).map(ConfigOption::key).toList();
        return options.isEmpty()
                ? known
                : options.stream()
                        .map(option ->
                                own.contains(option.key())
                                                || ALWAYS_PER_MEMBER.contains(option.key())
                                        ? option.ofEachMember()
                                        : option)
                        .toList();
    }

    /// Returns the metadata's key groups for a storage driver or network type. Tries both
    /// `kind_type` and `kind-type`, since Incus and LXD spell the name differently.
    private static Stream<Map<String, ConfigKeys.Group>> groups(
            ConfigKeys told, String kind, String type) {
        return Stream.of(kind + "_" + type, kind + "-" + type)
                .map(told.configs()::get)
                .filter(Objects::nonNull);
    }

    /// Extracts the settable keys of a storage driver or network type from the server's metadata,
    /// except those of volumes and buckets.
    private static List<ConfigOption> told(ConfigKeys told, String kind, String type) {
        return groups(told, kind, type)
                .flatMap(groups -> groups.entrySet().stream())
                .filter(group -> !group.getKey().matches("(volume|bucket).*"))
                .flatMap(group -> group.getValue().keys().stream())
                .flatMap(keys -> keys.entrySet().stream())
                .filter(key -> isSettable(key.getKey()))
                .map(key -> option(key.getKey(), key.getValue()))
                .toList();
    }

    private static ConfigOption option(String key, ConfigKeys.Key told) {
        var usual = told.defaultValue().isEmpty() ? told.defaultText() : told.defaultValue();
        return new ConfigOption(
                key,
                told.scope().equals(PER_MEMBER),
                told.type(),
                usual.equals("-") ? "" : usual.replace("`", ""),
                told.summary().replace("`", ""));
    }

    /// Excludes key patterns with placeholders, and `volatile` keys, which the server manages.
    private static boolean isSettable(String key) {
        return !key.startsWith("volatile.") && !key.contains("*") && !key.contains("NAME");
    }

    private static List<ConfigOption> known(String entity) {
        return Arrays.stream(KNOWN.getOrDefault(entity, "").split(" ", -1))
                .filter(word -> !word.isEmpty())
                .map(word ->
                        new ConfigOption(word.replace(MARK, ""), word.endsWith(MARK), "", "", ""))
                .toList();
    }

    /// A configuration key of a storage pool or network.
    ///
    /// @param perMember whether the key is member-specific
    /// @param type the value type from the server's metadata: `bool`, `integer`, others; may be
    ///   empty
    /// @param usual the server's default value; may be empty
    /// @param summary the description from the server's metadata; may be empty
    public record ConfigOption(
            String key, boolean perMember, String type, String usual, String summary) {
        private static final int SHORT = 16;
        private static final Set<String> BOOLEANS =
                Set.of("true", "false", "yes", "no", "on", "off", "1", "0");

        public ConfigOption {
            if (key.matches("ipv[46]\\.address")) {
                type = "cidr";
            }
        }

        private ConfigOption ofEachMember() {
            return new ConfigOption(key, true, type, usual, summary);
        }

        /// Returns whether a value is valid for the key's type. Checks booleans, integers and CIDR
        /// addresses, and accepts any value of other types.
        public boolean fits(String value) {
            return switch (type) {
                case "bool" -> BOOLEANS.contains(value.toLowerCase(Locale.ROOT));
                case "integer" -> value.matches("[+-]?\\d+");
                case "cidr" -> value.matches("auto|none") || Subnet.parsePadded(value).isPresent();
                default -> true;
            };
        }

        /// Returns whether the key is one of the member-specific on/off switches.
        public boolean isSwitch() {
            return Set.of("source.wipe", "source.recover", "lvm.vg.force_reuse").contains(key);
        }

        /// Returns the default value if it is short enough to stand in an empty field, without an
        /// explanation in parentheses; otherwise empty.
        public String shortUsual() {
            var value = usual.replaceFirst(" *\\(.*", "");
            return value.length() <= SHORT ? value : "";
        }
    }
}
