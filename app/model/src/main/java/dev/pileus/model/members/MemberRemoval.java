package dev.pileus.model.members;

import dev.pileus.api.StorageVolume;
import dev.pileus.model.change.DataIdentity;
import dev.pileus.model.change.Effect;
import dev.pileus.model.change.PlanSheet;
import dev.pileus.model.change.StepPlan;
import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.forecast.StockCommands;
import dev.pileus.model.forecast.VolumeMove;
import dev.pileus.model.forecast.maintenance.ReleasedForecasts;
import dev.pileus.model.forecast.maintenance.RemovalForecast;
import dev.pileus.model.text.Messages;
import dev.pileus.model.text.Phrase;
import dev.pileus.model.text.Remark;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/// Removes a member from the cluster after moving its instances and volumes away. A silent member
/// is removed by force, and everything stored on it is lost.
///
/// @param volumes the member's custom volumes and buckets, which an evacuation does not move
/// @param volumesKnown whether the volumes could be read
/// @param images the names of the images stored only on this member, as far as reported
/// @param imagesKnown whether the server reports which members store each image
public record MemberRemoval(
        RemovalForecast removal,
        List<VolumeMove> volumes,
        boolean volumesKnown,
        List<String> images,
        boolean imagesKnown,
        StockCommands commands,
        CephRemovalPlan ceph)
        implements StepPlan {
    public MemberRemoval {
        volumes = List.copyOf(volumes);
        images = List.copyOf(images);
    }

    /// Creates the removal of a member without Ceph.
    public MemberRemoval(
            RemovalForecast removal,
            List<VolumeMove> volumes,
            boolean volumesKnown,
            List<String> images,
            boolean imagesKnown,
            StockCommands commands) {
        this(
                removal,
                volumes,
                volumesKnown,
                images,
                imagesKnown,
                commands,
                new CephRemovalPlan.None());
    }

    /// Plans the removal of a member without having asked Ceph.
    public static MemberRemoval of(
            ClusterImage image,
            String member,
            Optional<Map<String, List<StorageVolume>>> volumes,
            StockCommands commands) {
        return of(image, member, volumes, commands, new CephRemovalPlan.None());
    }

    /// Plans the removal of a member.
    ///
    /// @param volumes the custom volumes and buckets of all members, by pool name; empty if they
    ///   could not be read
    public static MemberRemoval of(
            ClusterImage image,
            String member,
            Optional<Map<String, List<StorageVolume>>> volumes,
            StockCommands commands,
            CephRemovalPlan ceph) {
        var plan = RemovalPlan.of(image, member, volumes, commands, ceph);
        return new MemberRemoval(
                ReleasedForecasts.encode(plan.assessment()),
                plan.volumes(),
                plan.volumesKnown(),
                plan.images(),
                plan.imagesKnown(),
                commands,
                plan.ceph());
    }

    @Override
    public String key() {
        return decoded().key();
    }

    @Override
    public List<Object> arguments() {
        return decoded().arguments();
    }

    @Override
    public Phrase subtitle() {
        return decoded().subtitle();
    }

    @Override
    public Remark result() {
        return decoded().result();
    }

    @Override
    public List<DataIdentity> destroys(ClusterImage image) {
        return decoded().destroys(image);
    }

    @Override
    public List<Effect> effects(ClusterImage image) {
        return decoded().effects(image);
    }

    @Override
    public boolean isDestructive() {
        return true;
    }

    @Override
    public Optional<Phrase> acknowledgement() {
        return decoded().acknowledgement();
    }

    @Override
    public Optional<Remark> leftBehind(Set<Step> done) {
        return decoded().leftBehind(done);
    }

    @Override
    public List<Remark> verdicts() {
        return decoded().verdicts();
    }

    @Override
    public List<Remark> obstacles() {
        return decoded().obstacles();
    }

    @Override
    public List<Remark> cautions() {
        return decoded().cautions();
    }

    /// Returns a remark on the images stored only on this member; empty if there are none.
    public Optional<Remark> onlyCopies() {
        return decoded().onlyCopies();
    }

    @Override
    public List<PlanSheet.Row> rows(Messages messages) {
        return decoded().rows(messages);
    }

    @Override
    public Map<Object, PlanSheet.State> states(ClusterImage now) {
        return decoded().states(now);
    }

    @Override
    public List<Step> steps() {
        return decoded().steps();
    }

    private RemovalPlan decoded() {
        return new RemovalPlan(ReleasedForecasts.decode(removal), this);
    }
}
