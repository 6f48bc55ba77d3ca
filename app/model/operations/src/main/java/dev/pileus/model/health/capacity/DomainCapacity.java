package dev.pileus.model.health.capacity;

import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.cluster.MemberImage;
import dev.pileus.model.cluster.MemberImage.MemberLoad;
import dev.pileus.model.forecast.Doubt;
import dev.pileus.model.forecast.FailureImpact;
import dev.pileus.model.forecast.Quorum;
import dev.pileus.model.forecast.ServiceDoubts;
import dev.pileus.model.forecast.status.DoubtTexts;
import dev.pileus.model.hosts.services.HostServices;
import dev.pileus.model.hosts.services.ServiceAnswer;
import dev.pileus.model.text.Phrase;
import dev.pileus.model.text.Remark;
import dev.pileus.model.text.Tone;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalDouble;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Stream;

/// The memory and CPU usage of a failure domain, and the effect of its loss on the quorum and the
/// instances.
///
/// @param memoryUsed bytes, of the members that report it
/// @param memoryTotal bytes, of the members that report it; 0 if none does
/// @param processorShare the load per processor, 0 to 1; empty if no member reports it
/// @param quorum the state of the database right after the loss
/// @param ceph whether a member takes part in a Ceph that Pileus has set up
public record DomainCapacity(
        String domain,
        List<String> members,
        long memoryUsed,
        long memoryTotal,
        OptionalDouble processorShare,
        Quorum.State quorum,
        Headroom headroom,
        boolean ceph) {
    public DomainCapacity {
        members = List.copyOf(members);
    }

    /// Returns the capacity of each failure domain, by name.
    public static List<DomainCapacity> of(ClusterImage image) {
        return groupedBy(image, member -> member.member().failureDomain());
    }

    /// Returns the lines of the capacity table. The loss of the only domain says nothing, so its
    /// members are listed instead.
    public static List<CapacityRow> rows(ClusterImage image, List<DomainCapacity> domains) {
        return (domains.size() == 1 ? groupedBy(image, MemberImage::name) : domains)
                .stream().map(one -> CapacityRow.of(one, image)).toList();
    }

    private static List<DomainCapacity> groupedBy(
            ClusterImage image, Function<MemberImage, String> group) {
        var domains = new TreeMap<String, List<MemberImage>>();
        image.members()
                .forEach(one ->
                        domains.computeIfAbsent(group.apply(one), _ -> new ArrayList<>()).add(one));
        var estimate = new HeadroomEstimate(image);
        var now = Quorum.of(image);
        return domains.entrySet().stream()
                .map(entry -> of(image, entry.getKey(), entry.getValue(), estimate, now))
                .toList();
    }

    private static DomainCapacity of(
            ClusterImage image,
            String domain,
            List<MemberImage> members,
            HeadroomEstimate estimate,
            Quorum now) {
        var names = members.stream().map(MemberImage::name).toList();
        var loads = members.stream().flatMap(one -> one.load().stream()).toList();
        var busy = loads.stream().filter(one -> one.processorShare().isPresent()).toList();
        double load = busy.stream().mapToDouble(one -> one.load().orElse(0)).sum();
        int processors = busy.stream().mapToInt(MemberLoad::processors).sum();
        boolean votes = members.stream().anyMatch(one -> one.member().isVoter());
        var quorum = (votes ? FailureImpact.of(image, names).after() : now).state();
        return new DomainCapacity(
                domain,
                names,
                loads.stream().mapToLong(MemberLoad::memoryUsed).sum(),
                loads.stream().mapToLong(MemberLoad::memoryTotal).sum(),
                busy.isEmpty()
                        ? OptionalDouble.empty()
                        : OptionalDouble.of(Math.min(1, load / processors)),
                quorum,
                quorum == Quorum.State.UNKNOWN
                        ? new Headroom.Unknown(
                                Phrase.of(
                                        "health.room.quorumUnknown",
                                        DoubtTexts.of(Doubt.aboutQuorum(image))))
                        : withHostServices(estimate.without(Set.copyOf(names)), image, names),
                members.stream().anyMatch(MemberImage::hasManagedCeph));
    }

    /// Makes a fit unknown if the instances may lose their storage or network with the domain.
    private static Headroom withHostServices(
            Headroom room, ClusterImage image, List<String> names) {
        var objections = HostServices.objections(image, names);
        objections.remove(HostServices.MANAGED_CEPH);
        var reasons =
                Stream.concat(
                                objections.values().stream().map(ServiceAnswer::ground),
                                ServiceDoubts.unread(image).stream().map(DoubtTexts::of))
                        .toList();
        return room instanceof Headroom.Fits && !reasons.isEmpty()
                ? new Headroom.Unknown(
                        new Phrase.Joined(
                                " ",
                                Stream.concat(Stream.of(room.detail()), reasons.stream()).toList()))
                : room;
    }

    /// Returns the share of the memory in use, 0 to 1; empty while unknown.
    public OptionalDouble memoryShare() {
        return memoryTotal == 0
                ? OptionalDouble.empty()
                : OptionalDouble.of(Math.min(1, (double) memoryUsed / memoryTotal));
    }

    /// Returns the outcome of the domain's loss: a few words as the headline, and an explanation. A
    /// fit is one of memory: instances on local storage still cannot start elsewhere.
    public Remark ifItFails() {
        if (quorum == Quorum.State.LOST) {
            return new Remark(
                    Tone.DANGER, Phrase.of("health.room.quorum"), Phrase.of("status.fails.stops"));
        }
        var tone =
                switch (headroom) {
                    case Headroom.Fits(_, var staying) -> staying == 0 ? Tone.OK : Tone.CAUTION;
                    case Headroom.Lacks _, Headroom.NoTarget _ -> Tone.CAUTION;
                    case Headroom.Unknown _ -> Tone.NEUTRAL;
                };
        if (!ceph) {
            return new Remark(tone, headroom.brief(), headroom.detail());
        }
        var unasked = DoubtTexts.of(new Doubt.CephUnasked(members));
        return new Remark(
                tone == Tone.OK ? Tone.NEUTRAL : tone,
                tone == Tone.OK ? Phrase.of("health.room.ceph") : headroom.brief(),
                new Phrase.Joined(" ", List.of(headroom.detail(), unasked)));
    }
}
