package dev.pileus.domain.copies;

import dev.pileus.api.ApiException;
import dev.pileus.api.Instance;
import dev.pileus.api.InstanceSnapshot;
import dev.pileus.api.InstanceUpdate;
import dev.pileus.api.NewInstance;
import dev.pileus.api.Operation;
import dev.pileus.domain.Urls;
import dev.pileus.domain.backups.PortableKeys;
import dev.pileus.domain.copies.CopyOffer.OfferedInstance;
import dev.pileus.domain.copies.CopyOperations.CopySubject;
import dev.pileus.domain.instances.ImageTemplates;
import dev.pileus.domain.instances.StoredInstance;
import dev.pileus.domain.instances.creation.ImportedInstance;
import dev.pileus.domain.instances.creation.ImportedInstance.ImportedSnapshot;
import dev.pileus.domain.instances.creation.InstanceImport;
import dev.pileus.domain.instances.lifecycle.InstanceRefresh;
import dev.pileus.domain.options.Options;
import dev.pileus.domain.options.SnapshotSchedule;
import dev.pileus.domain.options.VolumeSizes;
import dev.pileus.domain.transfer.VolumeDifferences;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;

/// Creates or refreshes instances with what another server sends. The configuration is the
/// request's and the snapshots are the source's; both pass the checks of an import. Thread-safe.
public final class InstanceCopyTarget {
    /// The config key that tells a move or refresh from a plain copy: clients keep it for the
    /// former, and drop it from a copy.
    private static final String IDENTITY = "volatile.uuid";

    private final CopyOperations operations;
    private final VolumeDifferences differences;
    private final InstanceImport imports;
    private final InstanceRefresh refresh;

    public InstanceCopyTarget(
            CopyOperations operations,
            VolumeDifferences differences,
            InstanceImport imports,
            InstanceRefresh refresh) {
        this.operations = operations;
        this.differences = differences;
        this.imports = imports;
        this.refresh = refresh;
    }

    /// Starts an operation that receives an instance from another server.
    ///
    /// @param target a member, `@GROUP`, or empty
    /// @param existing the instance of this member to refresh, if any
    /// @throws ApiException 400 for a virtual machine, a live or stateful migration, or a request
    ///   to start the copy at once
    public Operation receive(
            String project,
            NewInstance wanted,
            ReceiveRequest from,
            String target,
            Optional<StoredInstance> existing) {
        if (!wanted.type().equals(Instance.CONTAINER)) {
            throw new ApiException(
                    400,
                    "Instances of type \"%s\" are not supported by this server"
                            .formatted(wanted.type()));
        }
        if (wanted.source().live() || wanted.stateful()) {
            throw CopySource.liveRefusal();
        }
        if (wanted.start()) {
            throw new ApiException(400, "A copy from another server cannot be started at once");
        }
        var url = Urls.in(project, "instances", wanted.name());
        return operations.start(
                new CopySubject("Creating instance", project, "instances", url),
                from.remote(),
                link -> {
                    var offer = CopyOffer.receive(link, true);
                    var files = new IncomingFiles(differences, link, true);
                    if (existing.isPresent()) {
                        refresh(existing.get(), wanted, offer, files);
                    } else {
                        create(project, wanted, target, offer, files);
                    }
                    link.confirm();
                });
    }

    private void create(
            String project, NewInstance wanted, String target, CopyOffer offer, IncomingFiles files)
            throws InterruptedException {
        var source = Objects.requireNonNull(offer.instance());
        if (source.running()
                && wanted.config().containsKey(IDENTITY)
                && !wanted.source().refresh()) {
            throw new ApiException(
                    400,
                    "Instance must be stopped to be moved to another server, or what it writes meanwhile would be lost");
        }
        SnapshotSchedule.checkChange(source.own().config(), wanted.config());
        VolumeSizes.checkRootChange(source.own().devices(), wanted.devices());
        var snapshots = snapshots(wanted, offer).orElse(List.of());
        var names = snapshots.stream().map(ImportedSnapshot::name).toList();
        imports.create(
                project,
                new ImportedInstance(
                        wanted.name(), own(wanted, source), pool(wanted), "", snapshots),
                target,
                staged -> files.fill(staged, names),
                files.link().progress());
    }

    private void refresh(
            StoredInstance instance, NewInstance wanted, CopyOffer offer, IncomingFiles files)
            throws InterruptedException {
        refresh.refreshFromOutside(
                instance,
                snapshots(wanted, offer).map(offered -> imports.adopt(instance, offered)),
                wanted.source().refreshExcludeOlder(),
                files::update);
    }

    private static InstanceUpdate own(NewInstance wanted, OfferedInstance source) {
        var config = new TreeMap<>(PortableKeys.ofInstance(Options.present(wanted.config())));
        if (!config.containsKey(IDENTITY)) {
            config.put(ImageTemplates.DUE, "copy");
        }
        return new InstanceUpdate(
                wanted.architecture().isEmpty()
                        ? source.own().architecture()
                        : wanted.architecture(),
                config,
                wanted.devices(),
                wanted.ephemeral(),
                Objects.requireNonNullElse(wanted.profiles(), List.of("default")),
                false,
                wanted.description(),
                "");
    }

    /// Returns the pool of the request's own root disk; empty if the profiles decide.
    private static String pool(NewInstance wanted) {
        return wanted.devices().values().stream()
                .filter(device -> "/".equals(device.get("path")))
                .map(device -> device.getOrDefault("pool", ""))
                .findFirst()
                .orElse("");
    }

    /// Returns the source's snapshots; empty if either side leaves them out.
    private static Optional<List<ImportedSnapshot>> snapshots(NewInstance wanted, CopyOffer offer) {
        var source = Objects.requireNonNull(offer.instance());
        return offer.withSnapshots() && !wanted.source().withoutSnapshots()
                ? Optional.of(
                        source.snapshots().stream()
                                .map(snapshot -> fitted(snapshot, source.own(), wanted))
                                .toList())
                : Optional.empty();
    }

    /// Applies to a snapshot those overrides that make the instance fit this server: removed keys,
    /// changed devices and other profiles.
    private static ImportedSnapshot fitted(
            InstanceSnapshot snapshot, InstanceUpdate original, NewInstance wanted) {
        var config = new TreeMap<>(PortableKeys.ofInstance(snapshot.config()));
        config.keySet().removeIf(key -> "".equals(wanted.config().get(key)));
        var devices = new TreeMap<>(snapshot.devices());
        wanted.devices()
                .forEach((name, device) -> {
                    if (!device.equals(original.devices().get(name))) {
                        devices.replace(name, device);
                    }
                });
        var profiles = Objects.requireNonNullElse(wanted.profiles(), original.profiles());
        return new ImportedSnapshot(
                snapshot.name(),
                new InstanceUpdate(
                        snapshot.architecture(),
                        config,
                        devices,
                        snapshot.ephemeral(),
                        profiles.equals(original.profiles()) ? snapshot.profiles() : profiles,
                        false,
                        snapshot.description(),
                        ""),
                snapshot.createdAt(),
                snapshot.expiresAt());
    }
}
