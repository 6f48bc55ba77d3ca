package dev.pileus.model.request;

import dev.pileus.api.StoragePool;
import dev.pileus.client.ClientException;
import dev.pileus.model.backup.run.LiveExport;
import dev.pileus.model.change.Need;
import dev.pileus.model.change.Sources;
import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.cluster.Entity;
import dev.pileus.model.definitions.DefinitionRequest;
import dev.pileus.model.definitions.PoolVolumes;
import dev.pileus.model.forecast.Quorum;
import dev.pileus.model.instances.LaterSnapshots;
import dev.pileus.model.instances.SnapshotTime;
import dev.pileus.model.instances.move.ReplicaReadiness;
import dev.pileus.model.join.check.NewPoolDisks;
import dev.pileus.model.members.CephRemovalPlan;
import dev.pileus.model.members.maintenance.DisplacedInstances;
import dev.pileus.trust.Fingerprint;
import dev.pileus.trust.PemCertificates;
import java.io.IOException;
import java.security.cert.CertificateException;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Declares what the released requests need read into their [PlanningContext].
final class Needs {
    private static final Logger LOG = LoggerFactory.getLogger(Needs.class);

    private Needs() {}

    static List<Need<?>> of(ChangeRequest request, ClusterImage image) {
        var needs = new ArrayList<>(ofKind(request, image));
        LaterSnapshots.of(request, image).ifPresent(needs::add);
        SnapshotTime.of(request).ifPresent(needs::add);
        return needs;
    }

    private static List<Need<?>> ofKind(ChangeRequest request, ClusterImage image) {
        return switch (request) {
            case VolumeRequest.Create _ -> List.of();
            case VolumeRequest _, ScheduleRequest _ -> volumes(request.subject());
            // Without a quorum, asking would only hang.
            case MemberRequest.Remove(var member) when Quorum.of(image).holds() ->
                    Stream.concat(
                                    Stream.of(new CephCheck(member), new AllVolumes()),
                                    ReplicaReadiness.of(image.instancesOn(member).stream())
                                            .stream())
                            .toList();
            case MemberRequest.Evacuate(var member, _) when Quorum.of(image).holds() ->
                    ReplicaReadiness.of(image.instancesOn(member).stream());
            case MemberRequest.Restore(var member, _, _) when Quorum.of(image).holds() ->
                    ReplicaReadiness.of(
                            DisplacedInstances.running(image.instances(), member).stream()
                                    .flatMap(key -> image.instance(key).stream()));
            case InstanceRequest.Move _ when Quorum.of(image).holds() ->
                    ReplicaReadiness.of(image.instancesOf(request.subject()).stream());
            case DefinitionChange.Define(var wanted) when wanted.mayFormatDisks() ->
                    List.of(new Disks(wanted));
            case ArchiveRequest.Export(var subject, var file, _, _) ->
                    List.copyOf(LiveExport.Planning.of(subject, file, image).stream().toList());
            case ImageChange.Copy _, ClusterRequest.Form _ -> List.of(new Connections());
            case AccessRequest _,
                    ArchiveRequest _,
                    ClusterRequest _,
                    ConfigChange _,
                    DefinitionChange _,
                    GroupRequest _,
                    ImageChange _,
                    InstanceRequest _,
                    MemberRequest _,
                    SettingsRequest _,
                    WarningRequest _ ->
                    List.of();
        };
    }

    private static List<Need<?>> volumes(Entity subject) {
        var pools =
                subject.all().stream()
                        .filter(Entity.Volume.class::isInstance)
                        .map(one -> ((Entity.Volume) one).pool())
                        .collect(Collectors.toSet());
        return pools.isEmpty() ? List.of() : List.of(new Volumes(pools));
    }

    /// A need whose value fills one component of the context.
    interface Part extends Need<UnaryOperator<PlanningContext>> {}

    /// The custom volumes of those of the pools that exist.
    record Volumes(Set<String> pools) implements Part {
        @Override
        public UnaryOperator<PlanningContext> read(Sources sources, ClusterImage image) {
            var api = sources.connection().api();
            var volumes =
                    api.storagePools().list().stream()
                            .map(StoragePool::name)
                            .filter(pools::contains)
                            .collect(
                                    Collectors.toMap(
                                            pool -> pool, new PoolVolumes(api, image)::custom));
            return context -> context.withVolumes(volumes);
        }
    }

    /// All custom volumes and buckets, if they can be listed; otherwise the plan warns.
    private record AllVolumes() implements Part {
        @Override
        public UnaryOperator<PlanningContext> read(Sources sources, ClusterImage image) {
            try {
                var volumes = new PoolVolumes(sources.connection().api(), image).byPool();
                return context -> context.withVolumes(volumes);
            } catch (ClientException unknown) {
                LOG.warn("The volumes are not known, of which the plan warns", unknown);
                return UnaryOperator.identity();
            }
        }
    }

    private record Disks(DefinitionRequest wanted) implements Part {
        @Override
        public UnaryOperator<PlanningContext> read(Sources sources, ClusterImage image) {
            var review = new NewPoolDisks(wanted, sources, image).read();
            return context -> context.withDisks(review);
        }
    }

    private record CephCheck(String member) implements Part {
        @Override
        public UnaryOperator<PlanningContext> read(Sources sources, ClusterImage image) {
            var open = sources.connection();
            var answer = CephRemovalPlan.ask(open.api(), open.cephServices(), image, member);
            return context -> context.withCeph(answer);
        }
    }

    /// The context to which the parts are added. It has the saved connections, as sources of
    /// images, and pins in them the certificate of a newly formed cluster.
    record Connections() implements Need<PlanningContext> {
        @Override
        public PlanningContext read(Sources sources, ClusterImage image) {
            return PlanningContext.of(sources.remote())
                    .withImageSources(sources.book().connections(), sources.connector())
                    .withCertificateListener(now -> expect(sources, image, now));
        }

        private static void expect(Sources sources, ClusterImage before, String pem) {
            var old = before.server().environment().certificateFingerprint();
            try {
                var chain = PemCertificates.parse(pem);
                sources.connection().expect(Set.of(Fingerprint.of(chain.getFirst())));
                sources.book().expect(Fingerprint.parse(old), chain, sources.connection());
            } catch (CertificateException strange) {
                throw new IllegalStateException("The server presents no certificate", strange);
            } catch (IOException unsaved) {
                LOG.warn("The next connection will ask about the cluster certificate", unsaved);
            }
        }
    }
}
