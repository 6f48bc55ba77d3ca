package dev.pileus.model.join.cloud;

import dev.pileus.cloud.HostReport;
import dev.pileus.model.text.Phrase;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.stream.Collectors;

/// Formats the size, type and model of a server's disks for display.
final class DiskTexts {
    private DiskTexts() {}

    /// Returns the size and the type, such as `1.7 TiB NVMe`.
    static Phrase kind(HostReport.Disk disk) {
        var type =
                switch (disk.type()) {
                    case "nvme" -> "NVMe";
                    case "ssd" -> "SSD";
                    case "hdd" -> "HDD";
                    default -> disk.type();
                };
        return new Phrase.Joined(
                " ", List.of(new Phrase.Bytes(disk.size()), Phrase.verbatim(type)));
    }

    /// Returns a disk's size, type and model.
    static Phrase description(HostReport.Disk disk) {
        return disk.model().isBlank()
                ? kind(disk)
                : new Phrase.Joined(" · ", List.of(kind(disk), Phrase.verbatim(disk.model())));
    }

    /// Counts disks by kind, such as `2 × 1.7 TiB NVMe, 1 × 894 GiB SSD`.
    static Phrase counted(List<HostReport.Disk> disks) {
        if (disks.isEmpty()) {
            return Phrase.of("cloud.none");
        }
        var counts =
                disks.stream()
                        .collect(
                                Collectors.groupingBy(
                                        DiskTexts::kind,
                                        LinkedHashMap::new,
                                        Collectors.counting()));
        return new Phrase.Joined(
                ", ",
                counts.entrySet().stream()
                        .map(kind -> Phrase.of("cloud.find.disks", kind.getValue(), kind.getKey()))
                        .toList());
    }
}
