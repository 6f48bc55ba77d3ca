package dev.pileus.model.definitions;

import dev.pileus.model.definitions.VolumeChange.Kind;
import dev.pileus.model.forecast.StockCommand;

/// Builds the `incus` or `lxc` command that is equivalent to an operation on a custom volume.
record VolumeCommand(VolumeChange change) {
    String line() {
        var name = change.volume().name();
        var target = change.target();
        boolean lxd = change.commands().isLxc();
        return switch (change.kind()) {
            case CREATE -> create();
            case ATTACH, DETACH -> device();
            case RESIZE -> atHome("set", name, "size=" + target);
            case REVERT -> atHome(lxd ? "restore" : "snapshot restore", name, target);
            case FORGET ->
                    lxd
                            ? atHome("delete", name + "/" + target)
                            : atHome("snapshot delete", name, target);
            case SNAPSHOT -> atHome(lxd ? "snapshot" : "snapshot create", name, target);
            case COPY, MOVE -> transfer();
            case DELETE -> atHome("delete", name);
        };
    }

    private StockCommand begin(String verbs, String first) {
        var commands = change.commands();
        return commands.command("storage volume " + verbs).arguments(commands.named(first));
    }

    private String atHome(String verbs, String... arguments) {
        return begin(verbs, change.pool())
                .arguments(arguments)
                .flag("--target", change.volume().location())
                .project(change.volume().project())
                .line();
    }

    private String create() {
        var volume = change.volume();
        var command = begin("create", change.pool()).arguments(volume.name());
        volume.config().forEach((key, value) -> command.arguments(key + "=" + value));
        return command.flag("--type", volume.hasFiles() ? "" : volume.contentType())
                .flag("--target", change.target())
                .project(volume.project())
                .line();
    }

    /// Returns the command that attaches or detaches the volume. It uses the instance's project,
    /// which may use the default project's volumes. It gives the device name before the path, since
    /// the Incus 7.0 client reads a single argument as the device name.
    private String device() {
        var volume = change.volume();
        var instance = VolumeChange.instance(change.target());
        var command =
                begin(change.kind().word(), change.pool())
                        .arguments(volume.name(), instance.name());
        if (change.kind() == Kind.ATTACH && volume.hasFiles()) {
            command.arguments(volume.name(), change.path());
        }
        return command.project(instance.project()).line();
    }

    private String transfer() {
        var volume = change.volume();
        var source = change.pool() + "/" + volume.name();
        var command =
                begin(change.kind().word(), source)
                        .arguments(
                                change.commands()
                                        .named(
                                                change.kind() == Kind.COPY
                                                        ? change.path()
                                                        : source));
        if (!change.target().isEmpty() && !volume.location().isEmpty()) {
            command.flag("--target", volume.location())
                    .flag("--destination-target", change.target());
        }
        return command.project(volume.project()).line();
    }
}
