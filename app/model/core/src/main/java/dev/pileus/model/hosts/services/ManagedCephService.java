package dev.pileus.model.hosts.services;

import dev.pileus.cloud.CephAdmin;
import dev.pileus.cloud.CephServices;
import dev.pileus.cloud.CephStatus;
import dev.pileus.cloud.CloudException;
import dev.pileus.cloud.Notice;
import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.cluster.MemberImage;
import dev.pileus.model.hosts.services.ServiceAnswer.State;
import dev.pileus.model.text.NoticeWords;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/// The Ceph that Pileus has set up, which is asked through the engine.
public record ManagedCephService() implements HostService {
    @Override
    public String id() {
        return "managedCeph";
    }

    @Override
    public Optional<ServiceAnswer> without(ClusterImage image, Collection<String> away) {
        var marked = away.stream().filter(name -> needsAsking(image, name)).toList();
        return marked.isEmpty()
                ? Optional.empty()
                : Optional.of(
                        HostAnswers.without(
                                image,
                                this,
                                marked,
                                ServiceAnswer.of(
                                        State.UNKNOWN,
                                        "status.doubt.ceph",
                                        HostServices.names(marked))));
    }

    @Override
    public boolean needsAsking(ClusterImage image, String member) {
        return image.member(member).filter(MemberImage::hasManagedCeph).isPresent();
    }

    @Override
    public ServiceAnswer ask(ClusterImage image, String member, HostInquiry hosts) {
        return ask(image, List.of(member), hosts.cephServices(), CephAdmin::status);
    }

    /// Asks whether members of this Ceph may be down together. Blocks.
    public static ServiceAnswer ask(
            ClusterImage image,
            List<String> down,
            CephServices services,
            Function<CephAdmin, CephStatus> reading) {
        var names = image.memberNames();
        try {
            List<Notice> obstacles =
                    call(
                            image,
                            services,
                            ceph -> {
                                var status = reading.apply(ceph);
                                var misnamed =
                                        down.stream()
                                                .flatMap(name ->
                                                        status
                                                                .obstacleToNaming(name, names)
                                                                .stream())
                                                .toList();
                                return misnamed.isEmpty() ? ceph.obstaclesToStop(down) : misnamed;
                            });
            return obstacles.isEmpty()
                    ? ServiceAnswer.of(State.YES, "rollingrun.gate.ceph", HostServices.names(down))
                    : ServiceAnswer.of(
                            State.NO,
                            "rollingrun.gate.ceph.needs",
                            HostServices.names(down),
                            NoticeWords.of(obstacles));
        } catch (CloudException failed) {
            return ServiceAnswer.of(
                    State.UNKNOWN, "services.failed.ceph", NoticeWords.of(failed.notice()));
        }
    }

    /// Calls Ceph through the first member that answers.
    public static <T> T call(
            ClusterImage image, CephServices services, Function<CephAdmin, T> call) {
        var members =
                image.members().stream()
                        .sorted(Comparator.comparing(MemberImage::isSilent))
                        .map(MemberImage::member)
                        .toList();
        try (var host = services.openAny(members)) {
            return call.apply(host.cephAdmin());
        }
    }
}
