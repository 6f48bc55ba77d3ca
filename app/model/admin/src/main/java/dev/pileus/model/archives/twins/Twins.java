package dev.pileus.model.archives.twins;

import dev.pileus.api.Flags;
import dev.pileus.api.Instance;
import dev.pileus.api.NewInstance;
import dev.pileus.model.change.StepContext;
import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.cluster.InstanceKey;
import dev.pileus.model.text.Phrase;
import java.time.Duration;
import java.util.Map;
import java.util.TreeMap;
import java.util.UUID;
import java.util.regex.Pattern;

/// Keeps a copied or imported instance from harming its original in the same cluster.
public final class Twins {
    public static final String UUID_KEY = "volatile.uuid";

    private static final Pattern GENERATED =
            Pattern.compile("volatile\\.(.+\\.(hwaddr|host_name)|vsock_id|uuid\\.generation)");
    private static final Duration UPDATE_TIMEOUT = Duration.ofMinutes(10);

    private Twins() {}

    /// Returns own keys with another UUID, and without the MAC addresses that the server generated.
    public static Map<String, String> withIdentity(Map<String, String> config, String uuid) {
        var result = new TreeMap<>(config);
        result.keySet().removeIf(GENERATED.asMatchPredicate());
        result.put(UUID_KEY, uuid);
        return result;
    }

    /// Returns the keys that a copy needs beyond those of its original. A copy that is left stopped
    /// must not start with its server, while one that the user starts is a service of its own.
    public static Map<String, String> ofCopy(
            Map<String, String> own, Map<String, String> expanded, boolean starts) {
        if (starts || !Flags.isOn(expanded.getOrDefault(AutostartHold.AUTOSTART, ""))) {
            return Map.of();
        }
        var held = AutostartHold.held(own);
        held.keySet().retainAll(AutostartHold.KEYS);
        return held;
    }

    /// Completes the request for a copy of an instance; returns any other request as it is. The
    /// request's own keys and devices take precedence.
    public static NewInstance ofCopy(
            NewInstance wanted, String project, boolean starts, ClusterImage image) {
        var source = wanted.source();
        var home = source.project().isEmpty() ? project : source.project();
        var original = image.instance(new InstanceKey(home, source.source())).orElse(null);
        if (original == null || !source.type().equals("copy")) {
            return wanted;
        }
        var config = new TreeMap<>(ofCopy(original.config(), original.expandedConfig(), starts));
        config.putAll(wanted.config());
        var devices = TwinDevices.overrides(original.expandedDevices());
        devices.putAll(wanted.devices());
        return new NewInstance(
                wanted.name(),
                wanted.type(),
                wanted.architecture(),
                source,
                config,
                devices,
                wanted.profiles(),
                wanted.ephemeral(),
                wanted.stateful(),
                wanted.description(),
                wanted.start());
    }

    /// Makes an imported instance a twin if another one has its UUID or a MAC address of it, and
    /// notes that in the result; blocks. Only the server can read every compression of an archive.
    public static void afterImport(StepContext context, InstanceKey key) {
        var calls = context.server().instances();
        var twin = calls.get(key.project(), key.name()).value();
        var original = calls.list().stream().filter(other -> isOriginal(other, twin)).findFirst();
        if (original.isEmpty()) {
            return;
        }
        var finishing = context.uncancellable();
        var uuid = UUID.randomUUID().toString();
        // Incus checks a changed NIC with the MAC address that is stored, so that goes first.
        AutostartHold.apply(
                finishing, key, config -> AutostartHold.held(withIdentity(config, uuid)));
        overrideDevices(finishing, key);
        var title = InstanceKey.of(original.get()).title();
        context.readBack().note(Phrase.of("copies.twin.imported", key.title(), title));
        TwinDevices.losses(key.title(), twin.expandedDevices())
                .ifPresent(losses -> context.readBack().note(losses.headline()));
    }

    private static void overrideDevices(StepContext context, InstanceKey key) {
        var calls = context.server().instances();
        var read = calls.get(key.project(), key.name());
        var twin = read.value();
        var devices = new TreeMap<>(twin.devices());
        devices.putAll(TwinDevices.overrides(twin.expandedDevices()));
        var update = twin.writable().withDevices(devices);
        context.finish(
                calls.update(key.project(), key.name(), update, read.etag()), UPDATE_TIMEOUT);
    }

    private static boolean isOriginal(Instance other, Instance twin) {
        return !InstanceKey.of(other).equals(InstanceKey.of(twin))
                && twin.config().entrySet().stream()
                        .filter(key -> key.getKey().matches("volatile\\.(uuid|.+\\.hwaddr)"))
                        .anyMatch(other.config().entrySet()::contains);
    }
}
