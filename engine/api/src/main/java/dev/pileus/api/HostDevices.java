package dev.pileus.api;

import java.util.List;

/// The part of `GET /1.0/resources?target=MEMBER` that lists the disks and network cards available
/// for storage pools and networks (contract 18).
public record HostDevices(Storage storage, Network network) {
    public static final HostDevices NONE =
            new HostDevices(new Storage(List.of()), new Network(List.of()));

    public HostDevices {
        storage = storage == null ? new Storage(List.of()) : storage;
        network = network == null ? new Network(List.of()) : network;
    }

    public record Storage(List<Disk> disks) {
        public Storage {
            disks = Absent.list(disks);
        }
    }

    /// A block device.
    ///
    /// @param id name below `/dev`
    /// @param size in bytes
    /// @param mounted whether a file system on it is in use; older servers do not report it
    public record Disk(
            String id,
            long size,
            boolean readOnly,
            boolean removable,
            boolean mounted,
            List<Partition> partitions) {
        public Disk {
            id = Absent.text(id);
            partitions = Absent.list(partitions);
        }

        public String path() {
            return "/dev/" + id;
        }

        /// Returns whether the disk appears unused: writable, not mounted and without partitions.
        public boolean isEmpty() {
            return partitions.isEmpty() && !mounted && !readOnly;
        }
    }

    public record Partition(String id, boolean mounted) {}

    public record Network(List<Card> cards) {
        public Network {
            cards = Absent.list(cards);
        }
    }

    public record Card(List<Port> ports) {
        public Card {
            ports = Absent.list(ports);
        }
    }

    public record Port(String id) {}

    /// Names of the interfaces of all network cards.
    public List<String> interfaces() {
        return network.cards().stream()
                .flatMap(card -> card.ports().stream())
                .map(Port::id)
                .sorted()
                .toList();
    }
}
