package dev.pileus.model.forecast.placement;

import dev.pileus.api.Instance;
import dev.pileus.api.MemberState;
import dev.pileus.api.Project;
import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.cluster.MemberImage;
import dev.pileus.model.cluster.MemberReport;
import dev.pileus.model.cluster.MemberReport.PackedJson;
import dev.pileus.model.cluster.UnreadPart.Part;
import dev.pileus.model.cluster.state.OperationKind;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.LongConsumer;
import tools.jackson.databind.JsonNode;

/// The cached cluster data that placement scriptlets query, indexed for repeated lookups. Not
/// thread-safe.
final class ClusterIndex {
    /// Orders instances as a server's database does, as far as the API shows it: the default
    /// project first, then by project and name.
    static final Comparator<Instance> ORDER =
            Comparator.comparing((Instance one) -> !one.project().equals(Project.DEFAULT))
                    .thenComparing(Instance::project)
                    .thenComparing(Instance::name);

    /// The interpreter steps charged for unpacking one compressed byte of a member's resources
    /// document.
    private static final int STEPS_PER_BYTE = 2;

    private final ClusterImage image;
    private final LongConsumer charge;
    private final Map<String, List<Instance>> byMember;
    private final Map<String, Integer> creations = new HashMap<>();
    private final Map<String, JsonNode> resources = new HashMap<>();

    /// Thrown when a scriptlet asks for cluster data that the console has not read.
    static final class UnreadException extends RuntimeException {
        private static final long serialVersionUID = 1L;

        private final Uncertainty why;

        UnreadException(Uncertainty why) {
            super(why.name(), null, false, false);
            this.why = why;
        }

        Uncertainty why() {
            return why;
        }
    }

    /// Indexes the instances and the running creations by member.
    ///
    /// @param charge receives the interpreter steps that answering a query costs
    ClusterIndex(ClusterImage image, LongConsumer charge) {
        this.image = image;
        this.charge = charge;
        this.byMember = image.instancesByMember();
        image.operations().stream()
                .filter(OperationKind.CREATING::isRunning)
                .forEach(one -> creations.merge(one.location(), 1, Integer::sum));
    }

    ClusterImage image() {
        return image;
    }

    /// Returns the instances of a member, or all of them for an empty name.
    List<Instance> instancesOn(String member) {
        return member.isEmpty() ? image.instances() : byMember.getOrDefault(member, List.of());
    }

    /// Returns how many instances a member is creating, or all members for an empty name.
    int creationsOn(String member) {
        return member.isEmpty()
                ? creations.values().stream().mapToInt(Integer::intValue).sum()
                : creations.getOrDefault(member, 0);
    }

    MemberState state(String member) {
        return report(member).state().orElseThrow(ClusterIndex::unreadMember);
    }

    JsonNode resources(String member) {
        return resources.computeIfAbsent(
                member,
                _ -> unpack(report(member).resources().orElseThrow(ClusterIndex::unreadMember)));
    }

    /// Checks that one part of the cluster's state, such as the instances, is completely known.
    ///
    /// @throws UnreadException if the part is not current, or access is restricted
    void require(Part part) {
        if (!image.isCurrent(part) || image.isRestricted()) {
            throw new UnreadException(Uncertainty.UNREAD_CLUSTER);
        }
    }

    private JsonNode unpack(PackedJson packed) {
        charge.accept((long) STEPS_PER_BYTE * packed.size());
        return packed.unpack();
    }

    private MemberReport report(String member) {
        return image.member(member)
                .flatMap(MemberImage::load)
                .map(MemberImage.MemberLoad::report)
                .orElse(MemberReport.NONE);
    }

    private static UnreadException unreadMember() {
        return new UnreadException(Uncertainty.UNREAD_MEMBER);
    }
}
