package dev.pileus.model.internal.state;

import dev.pileus.api.Instance;
import dev.pileus.client.ClientException;
import dev.pileus.client.ServerApi;
import dev.pileus.model.store.ClusterImage;
import dev.pileus.model.store.InstanceKey;
import dev.pileus.model.store.MemberImage;
import dev.pileus.model.store.UnreadPart.Part;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Which of the evacuated instances have backups stored on the server.
///
/// @param at when the oldest answer was read
public record EvacuatedBackups(Instant at, Map<InstanceKey, Boolean> stored) {
    public EvacuatedBackups {
        stored = Map.copyOf(stored);
    }

    public static boolean exist(ClusterImage image, Instance instance) {
        return Observations.of(image)
                .get(EvacuatedBackups.class)
                .map(all -> all.stored.get(InstanceKey.of(instance)))
                .orElse(false);
    }

    /// Lists the backups with one request per instance.
    static final class Observer implements ApiObserver {
        private static final Logger LOG = LoggerFactory.getLogger(EvacuatedBackups.class);
        private static final int MOST = 200;
        private static final Duration AGE = Duration.ofSeconds(30);

        @Override
        public Set<Part> needs() {
            return Set.of(Part.INSTANCES);
        }

        @Override
        public EvacuatedBackups observe(ServerApi api, ClusterImage image, InstantSource time) {
            var now = time.instant();
            var known =
                    Observations.of(image)
                            .get(EvacuatedBackups.class)
                            .filter(last -> last.at.plus(AGE).isAfter(now))
                            .orElse(new EvacuatedBackups(now, Map.of()));
            var stored = new HashMap<>(known.stored);
            for (var one : evacuated(image)) {
                try {
                    stored.computeIfAbsent(
                            InstanceKey.of(one),
                            _ -> !api.instances().listBackups(one.project(), one.name()).isEmpty());
                } catch (ClientException | IllegalArgumentException failed) {
                    LOG.debug("Cannot list the backups of {}: {}", one.name(), failed.getMessage());
                    if (failed instanceof ClientException hung && hung.isOutcomeUnknown()) {
                        break;
                    }
                }
            }
            return new EvacuatedBackups(stored.isEmpty() ? Instant.EPOCH : known.at, stored);
        }

        private static List<Instance> evacuated(ClusterImage image) {
            return image.instances().stream()
                    .filter(one -> !one.volatileKey(Instance.EVACUATE_ORIGIN).isEmpty())
                    .filter(one ->
                            image.member(one.location()).filter(MemberImage::answers).isPresent())
                    .limit(image.capabilities().backupsPreventMoves() ? MOST : 0)
                    .toList();
        }
    }
}
