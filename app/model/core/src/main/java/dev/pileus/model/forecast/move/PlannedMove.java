package dev.pileus.model.forecast.move;

import dev.pileus.api.Instance;
import dev.pileus.model.cluster.InstanceKey;
import dev.pileus.model.cluster.state.Origins;
import dev.pileus.model.cluster.state.ShutdownLimit;
import dev.pileus.model.cluster.ties.AttachedVolume;
import dev.pileus.model.forecast.StockCommands;
import dev.pileus.model.forecast.UserImpact;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/// The move of one instance, or of several that share local volumes.
///
/// @param services the titles of the rules that keep these instances apart from others
/// @param awaited whether the instances must be ready before another replica stops
public record PlannedMove(
        String from,
        String to,
        List<Part> parts,
        List<Volume> volumes,
        List<String> services,
        boolean awaited) {
    public PlannedMove {
        parts = List.copyOf(parts);
        volumes = List.copyOf(volumes);
        services = List.copyOf(services);
    }

    /// One instance of a move.
    ///
    /// @param told whether the user has asked for the server's plain migration, whatever it loses
    /// @param up whether it runs before the move
    /// @param starts whether it is started on the target although it is stopped now
    /// @param keys those that it gets on the target; an empty value removes its key
    public record Part(
            InstanceKey instance,
            MoveMethod method,
            MoveMethod.Why why,
            MoveMethod.LinksAndAcls links,
            boolean told,
            boolean up,
            boolean starts,
            ShutdownLimit shutdown,
            Map<String, String> keys) {
        public Part {
            keys = Map.copyOf(keys);
        }

        /// Returns this part with another method. The server's restore must not move what needs an
        /// archive, so such an instance has its origin under the console's key.
        public Part by(MoveMethod other) {
            var changed = new HashMap<>(keys);
            var origin = keys.getOrDefault(Instance.EVACUATE_ORIGIN, "");
            if (other == MoveMethod.ARCHIVE && !origin.isEmpty()) {
                changed.putAll(Map.of(Instance.EVACUATE_ORIGIN, "", Origins.OWN_KEY, origin));
            }
            return new Part(instance, other, why, links, told, up, starts, shutdown, changed);
        }

        /// Returns whether a copy takes the instance's name, instead of the server moving it.
        public boolean isReplaced() {
            return method == MoveMethod.ARCHIVE
                    || (method == MoveMethod.COPY_FIRST && why != MoveMethod.Why.SERVER);
        }

        public boolean restarts() {
            return up && method != MoveMethod.LIVE;
        }

        /// Returns the effect of a move that succeeds.
        public UserImpact impact() {
            if (up) {
                return restarts() ? UserImpact.RESTARTS : UserImpact.STAYS_UP;
            }
            return starts ? UserImpact.STARTS_THERE : UserImpact.WAS_STOPPED;
        }
    }

    /// One local volume of a move.
    public record Volume(AttachedVolume volume, MoveMethod method, MoveMethod.LinksAndAcls links) {
        public Volume by(MoveMethod other) {
            return new Volume(volume, other, links);
        }
    }

    public List<InstanceKey> instances() {
        return parts.stream().map(Part::instance).toList();
    }

    public List<AttachedVolume> attached() {
        return volumes.stream().map(Volume::volume).toList();
    }

    public Optional<Part> part(InstanceKey instance) {
        return parts.stream().filter(part -> part.instance().equals(instance)).findFirst();
    }

    /// Returns whether an instance's disk, or one of the volumes, has this treatment.
    public boolean treats(InstanceKey instance, MoveMethod.LinksAndAcls treatment) {
        return part(instance).filter(part -> part.links() == treatment).isPresent()
                || volumes.stream().anyMatch(volume -> volume.links() == treatment);
    }

    /// Returns whether a whole disk is copied after the stop.
    public boolean copiesWhileStopped() {
        return Stream.concat(parts.stream().map(Part::method), volumes.stream().map(Volume::method))
                .anyMatch(MoveMethod.STOP_FIRST::equals);
    }

    /// Returns the limits of the instances that are shut down.
    public List<ShutdownLimit> shutdowns() {
        return parts.stream().filter(Part::restarts).map(Part::shutdown).toList();
    }

    /// Returns this move without the console's copies before the stop.
    public PlannedMove stoppingFirst() {
        var stopped =
                parts.stream()
                        .map(part ->
                                part.isReplaced() && part.method() == MoveMethod.COPY_FIRST
                                        ? part.by(MoveMethod.STOP_FIRST)
                                        : part);
        var whole =
                volumes.stream()
                        .map(volume ->
                                volume.method() == MoveMethod.COPY_FIRST
                                        ? volume.by(MoveMethod.STOP_FIRST)
                                        : volume);
        return new PlannedMove(from, to, stopped.toList(), whole.toList(), services, awaited);
    }

    /// Returns this move as one of replicas.
    public PlannedMove ofReplicas(List<String> rules, boolean mustBeReady) {
        return new PlannedMove(from, to, parts, volumes, rules, mustBeReady);
    }

    /// Returns the commands of the stock client that come closest, one a line.
    public List<String> commands(StockCommands commands) {
        var lines = new ArrayList<String>();
        parts.stream().filter(Part::restarts).forEach(part -> lines.add(stop(commands, part)));
        attached().forEach(volume -> lines.add(commands.copyVolume(volume, from, to)));
        parts.forEach(part -> lines.add(commands.move(part.instance(), to)));
        parts.stream()
                .filter(part -> part.restarts() || part.starts())
                .forEach(part -> lines.add(power(commands, "start", part)));
        attached().forEach(volume -> lines.add(commands.deleteVolume(volume, from)));
        return lines;
    }

    private static String power(StockCommands commands, String verb, Part part) {
        return commands.of(verb, part.instance().name(), part.instance().project());
    }

    private static String stop(StockCommands commands, Part part) {
        return part.shutdown().isImmediate()
                ? commands.of("stop", part.instance().name(), part.instance().project(), "--force")
                : power(commands, "stop", part);
    }
}
