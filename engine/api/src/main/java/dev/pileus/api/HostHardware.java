package dev.pileus.api;

import java.util.List;

/// The part of `GET /1.0/resources?target=MEMBER` that describes the machine to an administrator
/// (contract 18). Sizes are bytes; what a server does not report is empty or 0.
public record HostHardware(
        Processors cpu,
        Resources.Memory memory,
        HostDevices.Storage storage,
        HostDevices.Network network,
        Graphics gpu,
        Machine system) {
    public HostHardware {
        cpu = cpu == null ? new Processors(List.of(), 0) : cpu;
        memory = memory == null ? new Resources.Memory(0, 0) : memory;
        storage = storage == null ? HostDevices.NONE.storage() : storage;
        network = network == null ? HostDevices.NONE.network() : network;
        gpu = gpu == null ? new Graphics(List.of()) : gpu;
        system = system == null ? new Machine("", "") : system;
    }

    /// The host's CPU sockets and its thread count.
    ///
    /// @param total number of hardware threads
    public record Processors(List<Socket> sockets, int total) {
        public Processors {
            sockets = Absent.list(sockets);
        }
    }

    /// A CPU socket of the host.
    ///
    /// @param name the processor model
    public record Socket(String name) {
        public Socket {
            name = Absent.text(name);
        }
    }

    /// The graphics cards installed in the host.
    public record Graphics(List<Machine> cards) {
        public Graphics {
            cards = Absent.list(cards);
        }
    }

    /// The vendor and product name of the host computer or of a graphics card.
    public record Machine(String vendor, String product) {
        public Machine {
            vendor = Absent.text(vendor);
            product = Absent.text(product);
        }
    }

    /// Returns the disks and network cards.
    public HostDevices devices() {
        return new HostDevices(storage, network);
    }
}
