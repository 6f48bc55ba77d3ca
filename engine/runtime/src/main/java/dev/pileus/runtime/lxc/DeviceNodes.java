package dev.pileus.runtime.lxc;

import dev.pileus.api.ApiException;
import dev.pileus.base.DirectoryTree;
import dev.pileus.base.Sha256;
import dev.pileus.domain.Interrupts;
import dev.pileus.domain.profiles.UnixDevice;
import dev.pileus.runtime.HostProgram;
import dev.pileus.runtime.files.FileOwners;
import dev.pileus.runtime.posix.DeviceNumber;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// Keeps the host's side of `unix-char` and `unix-block` devices: a node for each, which is mounted
/// into the container, and a rule in its devices cgroup. The host's own node never changes. The
/// nodes also tell a later daemon what a container may open.
final class DeviceNodes {
    private static final Duration TIMEOUT = Duration.ofSeconds(60);
    private static final String CONTROLLER = "devices";
    private static final String ALLOW = "devices.allow";

    private final LxcFolders folders;
    private final ControlGroups groups;

    DeviceNodes(LxcFolders folders, ControlGroups groups) {
        this.folders = folders;
        this.groups = groups;
    }

    /// Creates the nodes of a container that is about to start, and returns its cgroup rules as
    /// lines of the LXC configuration.
    List<String> prepare(String handle, List<UnixDevice> devices) {
        try {
            DirectoryTree.delete(folder(handle));
            var lines = new ArrayList<String>();
            for (var device : devices) {
                make(handle, device)
                        .ifPresent(number ->
                                lines.add(
                                        ControlGroups.setting(CONTROLLER, ALLOW, number + " rw")));
            }
            return lines;
        } catch (IOException e) {
            throw new ApiException(500, "Cannot create a device node: " + e.getMessage());
        }
    }

    /// Creates a node, and lets the running container open it.
    void add(String handle, UnixDevice device) throws IOException {
        make(handle, device).ifPresent(number -> setRule(handle, ALLOW, number));
    }

    /// Returns whether a device has a node; an optional one without its source has none.
    boolean has(String handle, UnixDevice device) {
        return Files.exists(node(handle, device));
    }

    /// Gives a node its owner and permissions, and returns its path.
    Path own(String handle, UnixDevice device, long process) throws IOException {
        var owners = FileOwners.of(Path.of("/proc", Long.toString(process)));
        var node = node(handle, device);
        Files.setAttribute(node, "unix:uid", (int) owners.user(device.ownership().uid()));
        Files.setAttribute(node, "unix:gid", (int) owners.group(device.ownership().gid()));
        return Files.setAttribute(node, "unix:mode", device.ownership().mode());
    }

    /// Deletes a node, and denies its device unless the container has it in another way.
    void remove(String handle, UnixDevice device) throws IOException {
        var node = node(handle, device);
        var number = DeviceNumber.of(node);
        if (number.isPresent()
                && !LxcConfig.allowsAlways(number.get())
                && count(handle, number.get()) == 1) {
            setRule(handle, "devices.deny", number.get());
        }
        Files.deleteIfExists(node);
    }

    private int count(String handle, DeviceNumber number) throws IOException {
        var count = 0;
        try (var nodes = Files.newDirectoryStream(folder(handle))) {
            for (var node : nodes) {
                count += DeviceNumber.of(node).equals(Optional.of(number)) ? 1 : 0;
            }
        }
        return count;
    }

    private Optional<DeviceNumber> make(String handle, UnixDevice device) throws IOException {
        var number = number(device);
        if (number.isPresent()) {
            folders.make(handle);
            Files.createDirectories(folder(handle));
            Files.deleteIfExists(node(handle, device));
            number.get().makeNode(node(handle, device));
        }
        return number;
    }

    private static Optional<DeviceNumber> number(UnixDevice device) throws IOException {
        if (device.major().isPresent() && device.minor().isPresent()) {
            return Optional.of(
                    new DeviceNumber(
                            device.block(),
                            device.major().getAsLong(),
                            device.minor().getAsLong()));
        }
        if (!device.required() && !Files.exists(device.source())) {
            return Optional.empty();
        }
        var source =
                DeviceNumber.of(device.source())
                        .filter(found -> found.block() == device.block())
                        .orElseThrow(() ->
                                new ApiException(
                                        400,
                                        "The host has no %s device \"%s\""
                                                .formatted(
                                                        device.block() ? "block" : "character",
                                                        device.source())));
        return Optional.of(
                new DeviceNumber(
                        device.block(),
                        device.major().orElse(source.major()),
                        device.minor().orElse(source.minor())));
    }

    /// Changes a rule. With cgroup v2 the rules are a BPF program, which the LXC monitor replaces.
    private void setRule(String handle, String file, DeviceNumber number) {
        var rule = new ControlGroups.Setting(file, number + " rw");
        if (ControlGroups.isV1(CONTROLLER)) {
            groups.write(CONTROLLER, handle, rule, rule);
            return;
        }
        var command =
                HostProgram.of(
                        "lxc-cgroup",
                        "-P",
                        folders.containers().toString(),
                        "-n",
                        handle,
                        file,
                        rule.value());
        var ended = Interrupts.call("lxc-cgroup", () -> command.run(TIMEOUT));
        if (!ended.succeeded()) {
            throw new ApiException(
                    500, "Cannot set %s: %s".formatted(file, LxcFolders.words(ended.errors())));
        }
    }

    private Path folder(String handle) {
        return folders.containers().resolve(handle).resolve("devices");
    }

    private Path node(String handle, UnixDevice device) {
        return folder(handle).resolve(Sha256.hex(device.path().getBytes(StandardCharsets.UTF_8)));
    }
}
