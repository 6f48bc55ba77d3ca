package dev.pileus.model.definitions;

import dev.pileus.api.HostDevices;
import dev.pileus.client.ClientException;
import dev.pileus.client.ServerApi;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Gatherers;
import java.util.stream.Stream;

/// The disks and network interfaces of a member, and the sources of its storage pools.
///
/// @param poolSources the disks, directories and files that back pools. Needed because servers list
///   a disk that holds a pool like an empty one.
public record MemberDevices(HostDevices devices, Set<String> poolSources) {
    /// The maximum number of members queried concurrently.
    private static final int AT_ONCE = 16;

    public MemberDevices {
        poolSources = Set.copyOf(poolSources);
    }

    /// Reads the devices of the members concurrently, and blocks until every request has ended. A
    /// member whose request fails is omitted from the result.
    ///
    /// @param pools names of the pools whose sources are read
    public static Map<String, MemberDevices> read(
            ServerApi server, List<String> members, List<String> pools) {
        return members.stream()
                .gather(Gatherers.mapConcurrent(AT_ONCE, member -> read(server, member, pools)))
                .flatMap(Optional::stream)
                .collect(Collectors.toUnmodifiableMap(Map.Entry::getKey, Map.Entry::getValue));
    }

    private static Optional<Map.Entry<String, MemberDevices>> read(
            ServerApi server, String member, List<String> pools) {
        try {
            var devices = server.server().devices(member);
            var sources =
                    pools.stream()
                            .flatMap(pool -> sources(server, member, pool))
                            .collect(Collectors.toSet());
            return Optional.of(Map.entry(member, new MemberDevices(devices, sources)));
        } catch (ClientException untold) {
            // Omits the member whose request failed, so that no devices are suggested for it.
            return Optional.empty();
        }
    }

    /// Returns a pool's current and initial source: ZFS and LVM replace the disk in `source` by the
    /// name of the zpool or volume group created on it.
    private static Stream<String> sources(ServerApi server, String member, String pool) {
        try {
            var config = server.storagePools().getAt(member, pool).config();
            return Stream.of("source", "volatile.initial_source")
                    .map(config::get)
                    .filter(Objects::nonNull)
                    .filter(source -> !source.isEmpty());
        } catch (ClientException notDefinedThere) {
            return Stream.empty();
        }
    }
}
