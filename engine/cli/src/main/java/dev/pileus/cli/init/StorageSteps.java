package dev.pileus.cli.init;

import dev.pileus.api.ConfigUpdate;
import dev.pileus.api.StoragePool.NewStoragePool;
import dev.pileus.api.StorageVolume;
import dev.pileus.api.StorageVolume.NewVolume;
import dev.pileus.cli.base.CommandException;
import dev.pileus.cli.init.Preseed.PreseedStep;
import dev.pileus.client.ServerApi;
import java.util.Map;

/// The steps of a preseed that make pools and volumes.
final class StorageSteps {
    private final ServerApi member;

    StorageSteps(ServerApi member) {
        this.member = member;
    }

    PreseedStep pool(Preseed.PoolSeed seed) {
        return new PreseedStep(
                "set up storage pool " + seed.name(),
                () -> {
                    var present =
                            member.storagePools().list().stream()
                                    .filter(pool -> pool.name().equals(seed.name()))
                                    .findFirst();
                    if (present.isEmpty()) {
                        member.storagePools()
                                .create(
                                        new NewStoragePool(
                                                seed.name(),
                                                seed.driver(),
                                                seed.description(),
                                                seed.config()));
                        return;
                    }
                    if (!present.get().driver().equals(seed.driver())) {
                        throw new CommandException(
                                "it exists with driver " + present.get().driver());
                    }
                    member.storagePools()
                            .change(
                                    seed.name(),
                                    new ConfigUpdate(seed.description(), changes(seed)));
                });
    }

    /// Returns the pool's config keys whose preseed values differ from the present ones. Leaves out
    /// a `source` that differs only because the server has filled it in or normalized it.
    private Map<String, String> changes(Preseed.PoolSeed seed) {
        var present = member.storagePools().getAt(PreseedRun.target(member), seed.name()).config();
        var changes = PreseedRun.changes(seed.config(), present);
        var source = changes.getOrDefault("source", "").replaceAll("/+", "/");
        if (source.isEmpty() || source.equals(present.get("source") + "/")) {
            changes.remove("source");
        }
        return changes;
    }

    PreseedStep volume(Preseed.VolumeSeed seed) {
        return new PreseedStep(
                "set up volume %s of storage pool %s%s"
                        .formatted(seed.name(), seed.pool(), PreseedRun.in(seed.project())),
                () -> {
                    if (!seed.type().equals(StorageVolume.CUSTOM)) {
                        throw new CommandException(
                                "volumes of type "
                                        + seed.type()
                                        + " come with what they belong to");
                    }
                    var exists =
                            member.volumes().list(seed.project(), seed.pool()).stream()
                                    .anyMatch(volume -> volume.name().equals(seed.name()));
                    if (exists) {
                        member.volumes()
                                .change(
                                        seed.project(),
                                        seed.pool(),
                                        "",
                                        seed.name(),
                                        new ConfigUpdate(seed.description(), seed.config()));
                    } else {
                        member.volumes().create(seed.project(), seed.pool(), fresh(seed));
                    }
                });
    }

    private static NewVolume fresh(Preseed.VolumeSeed seed) {
        return new NewVolume(
                seed.name(),
                seed.type(),
                seed.contentType(),
                seed.description(),
                seed.config(),
                NewVolume.Source.NONE);
    }
}
