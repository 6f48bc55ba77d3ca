package dev.pileus.model.forecast.start;

import dev.pileus.api.Flags;
import dev.pileus.api.Instance;
import dev.pileus.model.cluster.ClusterImage;
import java.util.Map;

/// The number of IDs that root may give to containers. The API does not tell it, so it holds only
/// the members whose hosts have been read.
public record IdRoom(Map<String, Long> byMember) {
    public static final IdRoom UNKNOWN = new IdRoom(Map.of());

    /// The IDs that all ordinary containers share, and the usual size of an isolated one's range.
    public static final long SHARED = 65_536;

    public IdRoom {
        byMember = Map.copyOf(byMember);
    }

    public static IdRoom in(ClusterImage image) {
        return image.observations().get(IdRoom.class).orElse(UNKNOWN);
    }

    public static boolean isIsolated(Instance instance) {
        return Flags.isOn(instance.setting("security.idmap.isolated")) && isUnprivileged(instance);
    }

    private static boolean isUnprivileged(Instance instance) {
        return !instance.isVirtualMachine() && !Flags.isOn(instance.setting("security.privileged"));
    }

    /// Returns the fewest IDs that root needs on a host to start an instance there.
    public static long needed(Instance instance) {
        if (!isIsolated(instance)) {
            return isUnprivileged(instance) ? SHARED : 0;
        }
        return SHARED + ownSize(instance);
    }

    /// Returns the size of an isolated container's range.
    static long ownSize(Instance instance) {
        var size = instance.setting("security.idmap.size");
        return size.matches("\\d{1,10}") ? Long.parseLong(size) : SHARED;
    }

    boolean isTooSmall(String member, Instance instance) {
        return byMember.getOrDefault(member, Long.MAX_VALUE) < needed(instance);
    }
}
