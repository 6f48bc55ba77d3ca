package dev.pileus.model.scriptlet;

import dev.pileus.api.Instance;
import dev.pileus.api.MemberState;
import dev.pileus.api.Project;
import dev.pileus.model.store.ClusterImage;
import dev.pileus.model.store.MemberImage;
import dev.pileus.model.store.MemberReport;
import dev.pileus.model.store.MemberReport.PackedJson;
import dev.pileus.model.store.UnreadPart.Part;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.LongConsumer;
import tools.jackson.databind.JsonNode;

/// The parts of a cluster image that scriptlets ask for, arranged for many questions. Not
/// thread-safe.
final class ClusterIndex {
    /// The order of a server's database, as far as the API shows it.
    static final Comparator<Instance> ORDER =
            Comparator.comparing((Instance one) -> !one.project().equals(Project.DEFAULT))
                    .thenComparing(Instance::project)
                    .thenComparing(Instance::name);

    /// The cost of unpacking one compressed byte of resources.
    private static final int STEPS_PER_BYTE = 2;

    private final ClusterImage image;
    private final LongConsumer charge;
    private final Map<String, List<Instance>> byMember;
    private final Map<String, Integer> creations = new HashMap<>();
    private final Map<String, JsonNode> resources = new HashMap<>();

    /// Thrown when a scriptlet asks for something that the image lacks.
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

    /// @param charge receives the steps that the work for an answer costs
    ClusterIndex(ClusterImage image, LongConsumer charge) {
        this.image = image;
        this.charge = charge;
        this.byMember = image.instancesByMember();
        image.operations().stream()
                .filter(one -> one.description().equals("Creating instance") && !one.isFinished())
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

    /// @throws UnreadException unless the image has all of that part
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
