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

/// The disks and interfaces of a member, and what its storage pools were made of.
///
/// @param poolSources disks, folders and files. Servers list a disk that holds a pool like an empty
///   one.
public record MemberDevices(HostDevices devices, Set<String> poolSources) {
    /// Members that are asked at the same time.
    private static final int AT_ONCE = 16;

    public MemberDevices {
        poolSources = Set.copyOf(poolSources);
    }

    /// Blocks until all have answered, or no longer can; those that do not tell are missing.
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
            // then nothing is offered there
            return Optional.empty();
        }
    }

    /// ZFS and LVM replace the disk in `source` by the name of what they have made on it.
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
