package dev.pileus.desktop.definitions;

import dev.pileus.api.HostDevices;
import dev.pileus.api.HostDevices.Disk;
import dev.pileus.api.MemberStatus;
import dev.pileus.model.definitions.MemberDevices;
import dev.pileus.model.store.MemberImage;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import javafx.beans.property.SimpleStringProperty;
import javafx.beans.property.StringProperty;

/// What a member has for itself, as it is typed in a [MemberGrid].
///
/// @param values by their keys
/// @param told empty where the member does not tell
record GridRow(
        MemberImage member, Map<String, StringProperty> values, Optional<MemberDevices> told) {
    Optional<HostDevices> devices() {
        return told.map(MemberDevices::devices);
    }

    /// Returns whether another storage pool was made of a disk or folder.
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
        return member.condition() == MemberStatus.OFFLINE;
    }

    /// What the member has that can be the value of a key.
    ///
    /// @param type driver of a pool, type of a network
    List<String> offered(String type, String key) {
        return switch (key) {
            case "source" -> type.equals("dir") ? List.of() : disks().map(Disk::path).toList();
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
