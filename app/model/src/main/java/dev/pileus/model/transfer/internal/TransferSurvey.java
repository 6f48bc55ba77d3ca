package dev.pileus.model.transfer.internal;

import dev.pileus.api.Instance;
import dev.pileus.api.Product;
import dev.pileus.model.connections.ClusterConnection;
import dev.pileus.model.copies.internal.DeviceFilters;
import dev.pileus.model.restore.internal.ConfigRewrite;
import dev.pileus.model.restore.internal.ImportTarget;
import dev.pileus.model.restore.internal.KeyTranslation;
import dev.pileus.model.store.Entity;
import dev.pileus.model.store.InstanceKey;
import dev.pileus.model.transfer.internal.TransferOptions.Kind;
import dev.pileus.model.transfer.internal.TransferOptions.Mode;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Stream;

/// What was read from both clusters for one transfer, and what follows from it.
///
/// @param source the name of the original's cluster
/// @param bytes the used size of the root disk; 0 if the server does not tell it
/// @param earlier the instance that a refresh will overwrite
/// @param translation adapts the configuration to the target, except for the pool
record TransferSurvey(
        String source,
        Product product,
        InstanceReading original,
        long bytes,
        TransferTarget target,
        Optional<InstanceReading> earlier,
        ConfigRewrite translation,
        TransferOptions options) {

    static TransferSurvey read(
            String name,
            ClusterConnection source,
            InstanceKey key,
            TransferTarget target,
            TransferOptions options) {
        var original = InstanceReading.read(source.api(), key);
        var disks = source.api().instances().state(key.project(), key.name()).disk();
        long bytes =
                InstanceReading.rootDisk(original.instance().expandedDevices())
                        .map(root -> disks.get(root.getKey()))
                        .map(disk -> Math.max(0, disk.usage()))
                        .orElse(0L);
        var product = source.server().product();
        try (var connection = target.opener().get()) {
            var rewrite =
                    options.kind() == Kind.MOVE
                            ? ConfigRewrite.NONE
                            : ConfigRewrite.NONE.withIdentity(UUID.randomUUID().toString());
            if (product != connection.server().product()) {
                rewrite = rewrite.withKeys(KeyTranslation.read(connection.api(), target.image()));
            }
            var earlier =
                    target.image()
                            .instance(options.copy())
                            .filter(_ -> options.kind() == Kind.REFRESH)
                            .flatMap(_ -> InstanceReading.find(connection.api(), options.copy()));
            return new TransferSurvey(
                    name, product, original, bytes, target, earlier, rewrite, options);
        }
    }

    Instance instance() {
        return original.instance();
    }

    InstanceKey key() {
        return InstanceKey.of(instance());
    }

    String originalTitle() {
        return source + ":" + key().title();
    }

    String copyTitle() {
        return target.name() + ":" + options.copy().title();
    }

    boolean moves() {
        return options.kind() == Kind.MOVE;
    }

    /// Returns whether the original will be stopped, and the copy started.
    boolean restarts() {
        return moves() && instance().isRunning();
    }

    boolean crossesProducts() {
        return product != target.image().server().product();
    }

    Mode mode() {
        return options.mode() == Mode.AUTO && crossesProducts() ? Mode.ARCHIVE : options.mode();
    }

    /// Returns where the copy will be. An earlier copy stays where it is.
    ImportTarget place() {
        var wanted = options.place();
        var member =
                earlier.map(one -> one.instance().location())
                        .filter(_ -> target.image().server().environment().serverClustered());
        return new ImportTarget(
                wanted.project(),
                wanted.name(),
                earlier.map(InstanceReading::pool).orElseGet(this::newPool),
                member.orElseGet(this::newMember));
    }

    /// Prefers the chosen member, then one that stores a volume named as an attached one.
    private String newMember() {
        var wanted = options.place();
        var home = target.image().definitions().home(wanted.project(), "features.storage.volumes");
        var attached =
                instance().expandedDevices().values().stream()
                        .filter(DeviceFilters::isVolume)
                        .map(disk -> disk.getOrDefault("source", "").replaceFirst("/.*", ""))
                        .toList();
        var holders =
                target.volumes().stream()
                        .filter(one -> one.project().equals(home) && attached.contains(one.name()))
                        .map(Entity.Volume::location)
                        .sorted();
        return Stream.concat(Stream.of(wanted.member()), holders)
                .filter(name -> !name.isEmpty())
                .findFirst()
                .orElse("");
    }

    /// Prefers the chosen pool, then one named as the original's, then that of the profiles.
    private String newPool() {
        var wanted = options.place();
        if (!wanted.pool().isEmpty()) {
            return wanted.pool();
        }
        return target.rootDisk(wanted.project(), instance().profiles())
                .map(root -> root.getValue().get("pool"))
                .filter(_ -> target.image().definitions().pool(original.pool()).isEmpty())
                .orElse(original.pool());
    }

    ConfigRewrite rewrite() {
        return translation.withPools(Map.of(original.pool(), place().pool()));
    }
}
