package dev.pileus.desktop.definitions;

import dev.pileus.api.HostDevices;
import dev.pileus.api.HostDevices.Disk;
import dev.pileus.model.cluster.MemberImage;
import dev.pileus.model.definitions.MemberDevices;
import dev.pileus.model.definitions.MemberValue;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import javafx.beans.property.SimpleStringProperty;
import javafx.beans.property.StringProperty;

/// One member's configuration, as entered in a [MemberGrid].
///
/// @param values the values by configuration key
/// @param told the member's devices; empty if they could not be read
record GridRow(
        MemberImage member, Map<String, StringProperty> values, Optional<MemberDevices> told) {
    Optional<HostDevices> devices() {
        return told.map(MemberDevices::devices);
    }

    /// Returns whether a disk or directory is the source of another storage pool.
    boolean isInPool(String source) {
        return told.filter(known -> known.poolSources().contains(source)).isPresent();
    }

    StringProperty at(String key) {
        return values.computeIfAbsent(key, _ -> new SimpleStringProperty(""));
    }

    String value(String key) {
        return at(key).get().strip();
    }

    boolean isSilent() {
        return member.isSilent();
    }

    /// Returns the member's disks or interfaces to suggest as values of a key.
    ///
    /// @param type driver of a pool, type of a network
    List<String> offered(String type, String key) {
        return switch (key) {
            case "source" ->
                    MemberValue.takesDisks(type) ? disks().map(Disk::path).toList() : List.of();
            case "parent", "bridge.external_interfaces" ->
                    devices().map(HostDevices::interfaces).orElse(List.of());
            default -> List.of();
        };
    }

    private Stream<Disk> disks() {
        return devices().stream().flatMap(all -> all.storage().disks().stream());
    }

    Optional<Disk> largestEmptyDisk() {
        return disks().filter(Disk::isEmpty)
                .filter(disk -> !disk.removable() && !isInPool(disk.path()))
                .max(Comparator.comparingLong(Disk::size));
    }
}
