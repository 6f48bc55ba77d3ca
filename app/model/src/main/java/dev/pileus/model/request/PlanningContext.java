package dev.pileus.model.request;

import dev.pileus.api.StorageVolume;
import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.cluster.Entity;
import dev.pileus.model.connections.Connector;
import dev.pileus.model.connections.SavedConnection;
import dev.pileus.model.definitions.DiskReview;
import dev.pileus.model.forecast.StockCommands;
import dev.pileus.model.members.CephRemovalPlan;
import dev.pileus.model.settings.certificates.CertificateChange;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;

/// The inputs that planning needs besides the request and the cached cluster state.
///
/// @param remote the cluster's name in the stock client; may be empty
/// @param volumes the custom volumes and buckets by pool name, which the cached state lacks; empty
///   if they are not known
/// @param imageSources the other clusters from which images can be copied
/// @param certificateListener receives the certificate of a newly formed cluster as PEM
/// @param certificateClient follows a replacement of the cluster certificate
/// @param ceph the result of Ceph's check for the member that is to be removed
/// @param disks what the disks of a new pool hold
public record PlanningContext(
        String remote,
        Optional<Map<String, List<StorageVolume>>> volumes,
        Optional<ImageSources> imageSources,
        Consumer<String> certificateListener,
        Optional<CertificateChange.Client> certificateClient,
        CephRemovalPlan ceph,
        DiskReview disks) {
    public PlanningContext {
        volumes = volumes.map(Map::copyOf);
    }

    /// Creates a context without the result of a Ceph removal check.
    public PlanningContext(
            String remote,
            Optional<Map<String, List<StorageVolume>>> volumes,
            Optional<ImageSources> imageSources,
            Consumer<String> certificateListener,
            Optional<CertificateChange.Client> certificateClient) {
        this(
                remote,
                volumes,
                imageSources,
                certificateListener,
                certificateClient,
                new CephRemovalPlan.None(),
                DiskReview.NONE);
    }

    /// Returns a context without volumes, other clusters or a certificate listener.
    public static PlanningContext of(String remote) {
        return new PlanningContext(
                remote, Optional.empty(), Optional.empty(), _ -> {}, Optional.empty());
    }

    /// The saved connections from which images can be copied, and the connector that opens them.
    public record ImageSources(List<SavedConnection> clusters, Connector connector) {
        public ImageSources {
            clusters = List.copyOf(clusters);
        }
    }

    public PlanningContext withVolumes(Map<String, List<StorageVolume>> known) {
        return new PlanningContext(
                remote,
                Optional.of(known),
                imageSources,
                certificateListener,
                certificateClient,
                ceph,
                disks);
    }

    public PlanningContext withImageSources(List<SavedConnection> clusters, Connector connector) {
        return new PlanningContext(
                remote,
                volumes,
                Optional.of(new ImageSources(clusters, connector)),
                certificateListener,
                certificateClient,
                ceph,
                disks);
    }

    public PlanningContext withCertificateListener(Consumer<String> listener) {
        return new PlanningContext(
                remote, volumes, imageSources, listener, certificateClient, ceph, disks);
    }

    public PlanningContext withCertificateClient(CertificateChange.Client client) {
        return new PlanningContext(
                remote,
                volumes,
                imageSources,
                certificateListener,
                Optional.of(client),
                ceph,
                disks);
    }

    public PlanningContext withCeph(CephRemovalPlan answer) {
        return new PlanningContext(
                remote,
                volumes,
                imageSources,
                certificateListener,
                certificateClient,
                answer,
                disks);
    }

    public PlanningContext withDisks(DiskReview review) {
        return new PlanningContext(
                remote,
                volumes,
                imageSources,
                certificateListener,
                certificateClient,
                ceph,
                review);
    }

    StockCommands commands(ClusterImage image) {
        return new StockCommands(image.server().product(), remote);
    }

    /// Returns a custom volume; empty if it does not exist, or the volumes are not known.
    public Optional<StorageVolume> volume(Entity.Volume wanted) {
        return volumes.map(pools -> pools.get(wanted.pool())).orElse(List.of()).stream()
                .filter(volume -> !volume.type().equals(StorageVolume.BUCKET))
                .filter(volume -> volume.name().equals(wanted.name()))
                .filter(volume -> volume.project().equals(wanted.project()))
                .filter(volume -> volume.location().equals(wanted.location()))
                .findFirst();
    }
}
