package dev.pileus.domain.instances.rules;

import dev.pileus.domain.networks.NicAddresses;
import dev.pileus.domain.options.Options;
import dev.pileus.domain.profiles.Devices;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.random.RandomGenerator;
import java.util.regex.Pattern;

/// Generates the `volatile.NIC.*` keys for values that a NIC does not set. Interface names and MAC
/// addresses are stable, while host-side names change at every start. The keys are stored with the
/// instance as long as it has the NIC.
public final class NicNames {
    private static final Pattern KEPT =
            Pattern.compile("volatile\\.(.+)\\.(hwaddr|host_name|name)");

    private static final Pattern END = Pattern.compile("volatile\\..+\\.host_name");

    private static final Set<String> ENDLESS = Set.of("macvlan", "physical");

    private final RandomGenerator random;

    public NicNames(RandomGenerator random) {
        this.random = random;
    }

    /// Generates MAC address keys for the NICs that have none.
    public Map<String, String> addresses(
            Map<String, String> config, Map<String, Map<String, String>> devices) {
        var addresses = new TreeMap<String, String>();
        for (var nic : Devices.names("nic", devices)) {
            var key = key(nic, "hwaddr");
            if (!devices.getOrDefault(nic, Map.of()).containsKey("hwaddr")
                    && !config.containsKey(key)) {
                addresses.put(
                        key,
                        NicAddresses.GENERATED_PREFIX
                                + ":"
                                + HexFormat.ofDelimiter(":").formatHex(bytes(3)));
            }
        }
        return addresses;
    }

    /// Generates keys with interface names, such as `eth0`, for the NICs that have none.
    public static Map<String, String> names(
            Map<String, String> config, Map<String, Map<String, String>> devices) {
        var names = new TreeMap<String, String>();
        var taken = new HashSet<String>();
        var nameless = new ArrayList<String>();
        for (var nic : Devices.names("nic", devices)) {
            var name =
                    devices.getOrDefault(nic, Map.of())
                            .getOrDefault("name", config.getOrDefault(key(nic, "name"), ""));
            if (name.isEmpty()) {
                nameless.add(nic);
            } else {
                taken.add(name);
            }
        }
        var number = 0;
        for (var nic : nameless) {
            while (!taken.add("eth" + number)) {
                number++;
            }
            names.put(key(nic, "name"), "eth" + number);
        }
        return names;
    }

    /// Generates new host-side name keys for the veth NICs that do not set `host_name`.
    public Map<String, String> generateHostNames(
            Collection<String> nics, Map<String, Map<String, String>> devices) {
        var names = new TreeMap<String, String>();
        for (var nic : nics) {
            var keys = devices.getOrDefault(nic, Map.of());
            if (!keys.containsKey("host_name")
                    && !ENDLESS.contains(keys.getOrDefault("nictype", ""))) {
                names.put(key(nic, "host_name"), "veth" + HexFormat.of().formatHex(bytes(4)));
            }
        }
        return names;
    }

    private byte[] bytes(int count) {
        var bytes = new byte[count];
        random.nextBytes(bytes);
        return bytes;
    }

    public static String key(String device, String key) {
        return "volatile." + device + "." + key;
    }

    /// Returns the requested keys with the current `volatile.NIC.host_name` values. Clients must
    /// not change these, because the host deletes interfaces by those names.
    public static Map<String, String> keepHostNames(
            Map<String, String> wanted, Map<String, String> present) {
        var kept = Options.without(wanted, END.asMatchPredicate());
        kept.putAll(Options.only(present, END.asMatchPredicate()));
        return kept;
    }

    /// Returns the configuration without the volatile keys of removed NICs.
    static Map<String, String> withoutGone(
            Map<String, String> config, Map<String, Map<String, String>> devices) {
        var kept = new TreeMap<>(config);
        kept.keySet()
                .removeIf(key -> {
                    var nic = KEPT.matcher(key);
                    return nic.matches() && !devices.containsKey(nic.group(1));
                });
        return Options.present(kept);
    }
}
