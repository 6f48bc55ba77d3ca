package dev.pileus.domain.config;

import dev.pileus.api.ApiException;
import dev.pileus.database.Decision;
import dev.pileus.domain.ThisMember;
import dev.pileus.domain.config.ConfigValues.ConfigRepository;
import dev.pileus.domain.config.ServerConfigKeys.ConfigKey;
import dev.pileus.domain.config.ServerConfigKeys.ConfigKey.Scope;
import dev.pileus.domain.events.EventHub;
import dev.pileus.domain.events.LifecycleEvent;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;

/// Reads and changes the server configuration (contract 4.2, 12). A change first validates the
/// values, then binds a new listen address, then writes the replicated table, which may fail
/// without a leader, and last the member's local table. Safe for use by many threads.
public final class ConfigService {
    /// The placeholder shown for a secret. Clients send it back to leave the secret unchanged.
    public static final String SECRET = "true";

    private final ConfigValues cluster;
    private final ConfigValues member;
    private final ThisMember here;
    private final Listener listener;
    private final UnaryOperator<String> hash;
    private final List<ConfigCheck> checks;
    private final EventHub events;
    private final List<Runnable> observers = new CopyOnWriteArrayList<>();
    private final ReentrantLock changing = new ReentrantLock();

    /// Creates the service.
    ///
    /// @param cluster the replicated table
    /// @param member this member's own table
    /// @param hash turns a secret into the hash that is stored
    public ConfigService(
            ConfigValues cluster,
            ConfigValues member,
            ThisMember here,
            Listener listener,
            UnaryOperator<String> hash,
            List<ConfigCheck> checks,
            EventHub events) {
        this.cluster = cluster;
        this.member = member;
        this.here = here;
        this.listener = listener;
        this.hash = hash;
        this.checks = List.copyOf(checks);
        this.events = events;
    }

    /// Registers an action that runs after each change made through this member, before the caller
    /// gets its response.
    public void afterChange(Runnable observer) {
        observers.add(observer);
    }

    /// Returns the cluster-wide and member-specific keys that are set, with secrets masked.
    public Map<String, String> shown() {
        return shown(stored());
    }

    private static Map<String, String> shown(Map<String, String> stored) {
        var shown = new TreeMap<>(stored);
        shown.replaceAll((key, value) -> isSecret(key) ? SECRET : value);
        return shown;
    }

    public static boolean isSecret(String key) {
        return ServerConfigKeys.find(key).map(ConfigKey::secret).orElse(false);
    }

    /// Sets the given keys and unsets all others.
    ///
    /// @param condition receives the current configuration and may throw to refuse; called again
    ///   after a concurrent change
    /// @throws ApiException 400 for an unknown key or an invalid value
    public void replace(Map<String, String> wanted, Consumer<Map<String, String>> condition) {
        change(
                condition,
                stored -> {
                    var changes = new TreeMap<String, String>();
                    stored.keySet().forEach(key -> changes.put(key, ""));
                    changes.putAll(wanted);
                    return changes;
                });
    }

    /// Sets the given keys; an empty value unsets a key.
    public void patch(Map<String, String> changes) {
        patch(changes, shown -> {});
    }

    /// Sets the given keys; an empty value unsets a key.
    ///
    /// @param condition receives the current configuration and may throw to refuse; called again
    ///   after a concurrent change
    /// @throws ApiException 400 for an unknown key or an invalid value
    public void patch(Map<String, String> changes, Consumer<Map<String, String>> condition) {
        change(condition, stored -> new TreeMap<>(changes));
    }

    private void change(
            Consumer<Map<String, String>> condition, UnaryOperator<Map<String, String>> plan) {
        // Validates the changes before taking the lock, since validating a scriptlet runs it.
        var checked = changes(stored(), condition, plan);
        check(checked);
        changing.lock();
        try {
            var stored = stored();
            var changes = changes(stored, condition, plan);
            var unchecked = new TreeMap<>(changes);
            unchecked.entrySet().removeAll(checked.entrySet());
            check(unchecked);
            changes.replaceAll(ServerConfigKeys::normal);
            checkClusterAddress(changes);
            checks.forEach(feature -> feature.check(changes));
            changes.replaceAll(
                    (key, value) -> isSecret(key) && !value.isEmpty() ? hash.apply(value) : value);
            apply(stored.getOrDefault(ServerConfigKeys.HTTPS_ADDRESS, ""), changes, condition);
        } finally {
            changing.unlock();
        }
    }

    private Map<String, String> changes(
            Map<String, String> stored,
            Consumer<Map<String, String>> condition,
            UnaryOperator<Map<String, String>> plan) {
        condition.accept(shown(stored));
        var changes = plan.apply(stored);
        changes.entrySet().removeIf(change -> isSame(stored, change));
        return changes;
    }

    private static boolean isSame(Map<String, String> stored, Map.Entry<String, String> change) {
        // Normalizes the stored value before comparing: an earlier release may have stored another
        // spelling of an address.
        var current =
                ServerConfigKeys.normal(change.getKey(), stored.getOrDefault(change.getKey(), ""));
        var kept =
                isSecret(change.getKey()) && !current.isEmpty() && change.getValue().equals(SECRET);
        return (kept || current.equals(ServerConfigKeys.normal(change.getKey(), change.getValue())))
                && ServerConfigKeys.find(change.getKey()).isPresent();
    }

    private static void check(Map<String, String> changes) {
        var complaints = new ArrayList<String>();
        changes.forEach((name, value) -> {
            var complaint =
                    ServerConfigKeys.find(name)
                            .map(key ->
                                    value.isEmpty() ? "" : key.rule().complaint(value).orElse(""))
                            .orElse("unknown key");
            if (!complaint.isEmpty()) {
                complaints.add("cannot set '%s' to '%s': %s".formatted(name, value, complaint));
            }
        });
        if (!complaints.isEmpty()) {
            var more = complaints.size() - 1;
            throw new ApiException(
                    400,
                    complaints.getFirst()
                            + (more > 0 ? " (and %d more errors)".formatted(more) : ""));
        }
    }

    private void checkClusterAddress(Map<String, String> changes) {
        if (here.isClustered() && changes.containsKey(ServerConfigKeys.CLUSTER_ADDRESS)) {
            throw new ApiException(
                    500, "Changing cluster.https_address is currently not supported");
        }
    }

    private void apply(
            String listeningOn,
            Map<String, String> changes,
            Consumer<Map<String, String>> condition) {
        var address = changes.get(ServerConfigKeys.HTTPS_ADDRESS);
        if (address != null) {
            listener.moveTo(address);
        }
        try {
            // Checks the caller's precondition, such as an ETag, again inside the cluster-wide
            // write. The write to this member's local table needs no second check, since no other
            // member writes it.
            write(
                    cluster,
                    Scope.CLUSTER,
                    changes,
                    current -> condition.accept(shown(both(current, member.stored()))));
            write(member, Scope.MEMBER, changes, current -> {});
        } catch (RuntimeException e) {
            if (address != null) {
                listener.moveTo(listeningOn);
            }
            throw e;
        }
        if (!changes.isEmpty()) {
            events.publish(LifecycleEvent.of("config-updated", "/1.0"));
            observers.forEach(Runnable::run);
        }
    }

    private static void write(
            ConfigValues settings,
            Scope scope,
            Map<String, String> changes,
            Consumer<Map<String, String>> condition) {
        var own = new TreeMap<>(changes);
        own.keySet().removeIf(name -> ServerConfigKeys.find(name).orElseThrow().scope() != scope);
        if (own.isEmpty()) {
            return;
        }
        settings.database()
                .decide(reader -> {
                    var current = ConfigRepository.all(reader);
                    condition.accept(current);
                    var next = new TreeMap<>(current);
                    next.putAll(own);
                    next.values().removeIf(String::isEmpty);
                    return new Decision<>(ConfigRepository.change(current, next), own);
                });
        settings.changed();
    }

    private Map<String, String> stored() {
        return both(cluster.stored(), member.stored());
    }

    private static Map<String, String> both(Map<String, String> some, Map<String, String> more) {
        var all = new TreeMap<>(some);
        all.putAll(more);
        return all;
    }

    /// Lets a feature validate changes to the configuration keys that it uses.
    @FunctionalInterface
    public interface ConfigCheck {
        /// Rejects values that the feature cannot use, before anything is written.
        ///
        /// @param changed the new values; empty: the key is unset
        /// @throws dev.pileus.api.ApiException to refuse
        void check(Map<String, String> changed);
    }
}
