package dev.pileus.model.cluster.figures;

import dev.pileus.api.HostHardware;
import dev.pileus.api.Server.ServerEnvironment;
import dev.pileus.model.text.Phrase;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// The software and hardware of a member. Texts that the server does not report are empty.
///
/// @param hardware empty if it could not be read
public record MemberHost(ServerEnvironment software, Optional<HostHardware> hardware) {
    /// Returns the version of the daemon.
    public String version() {
        return software.serverVersion();
    }

    public String kernel() {
        return software.kernelVersion();
    }

    /// Returns the operating system with its release.
    public String system() {
        return (software.osName() + " " + software.osVersion()).strip();
    }

    /// Returns the instance drivers with their versions, such as `lxc 6.0.4, qemu 9.2`.
    public String drivers() {
        var names = List.of(software.driver().split(" \\| ", -1));
        var versions = List.of(software.driverVersion().split(" \\| ", -1));
        return IntStream.range(0, names.size())
                .mapToObj(index ->
                        (names.get(index)
                                        + " "
                                        + (index < versions.size() ? versions.get(index) : ""))
                                .strip())
                .collect(Collectors.joining(", "));
    }

    /// Returns the vendor and model of the computer.
    public String machine() {
        return hardware.map(known -> make(known.system())).orElse("");
    }

    /// Returns the processor models, such as `2 × EPYC 7302`.
    public String processors() {
        return counted(
                hardware.stream()
                        .flatMap(known -> known.cpu().sockets().stream())
                        .map(HostHardware.Socket::name));
    }

    /// Returns the models of the graphics cards.
    public String graphics() {
        return counted(
                hardware.stream()
                        .flatMap(known -> known.gpu().cards().stream())
                        .map(MemberHost::make));
    }

    /// Returns the number of hardware threads; 0 if unknown.
    public int threads() {
        return hardware.map(known -> known.cpu().total()).orElse(0);
    }

    /// Returns the size of the memory in bytes; 0 if unknown.
    public long memory() {
        return hardware.map(known -> known.memory().total()).orElse(0L);
    }

    /// Returns the number of processors and the size of the memory, in one short text.
    public Phrase size() {
        return threads() == 0
                ? Phrase.verbatim("")
                : Phrase.of("figures.host.size", threads(), new Phrase.Bytes(memory()));
    }

    /// Returns the disks with their sizes, one per line.
    public Phrase disks() {
        return new Phrase.Joined(
                "\n",
                hardware.stream()
                        .flatMap(known -> known.storage().disks().stream())
                        .filter(disk -> disk.size() > 0)
                        .map(disk ->
                                Phrase.of(
                                        "figures.host.disk",
                                        disk.id(),
                                        new Phrase.Bytes(disk.size())))
                        .toList());
    }

    /// Returns the names of the physical network interfaces.
    public String interfaces() {
        return hardware.map(known -> String.join(", ", known.devices().interfaces())).orElse("");
    }

    private static String make(HostHardware.Machine machine) {
        return (machine.vendor() + " " + machine.product()).strip();
    }

    private static String counted(Stream<String> models) {
        return models
                .filter(model -> !model.isEmpty())
                .collect(Collectors.groupingBy(model -> model, TreeMap::new, Collectors.counting()))
                .entrySet()
                .stream()
                .map(model ->
                        model.getValue() == 1
                                ? model.getKey()
                                : model.getValue() + " × " + model.getKey())
                .collect(Collectors.joining(", "));
    }
}
