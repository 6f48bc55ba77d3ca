package dev.pileus.model.hosts;

import dev.pileus.api.Product;

/// Replaces the unsafe defaults of earlier releases in the commands saved with a run.
public final class SavedCommands {
    private static final String OLD_BACKUP = "incus admin sql global .dump";
    private static final String OLD_DOWNLOAD =
            "apt-get update && apt-get -y --download-only --with-new-pkgs upgrade";
    private static final String OLD_APT =
            "DEBIAN_FRONTEND=noninteractive apt-get -y -o Dpkg::Options::=--force-confold ";

    private SavedCommands() {}

    /// Returns the commands to propose for the next run. Those that the administrator wrote are
    /// kept.
    public static HostCommands withCurrentDefaults(HostCommands saved, Product product) {
        var apt =
                HostCommands.presets(product).stream()
                        .filter(preset -> preset.name().equals("apt"))
                        .map(HostCommands.Preset::commands)
                        .findFirst()
                        .orElseGet(() -> HostCommands.usual(product));
        var snap = HostCommands.usual(Product.LXD);
        var commands = saved;
        if (saved.backup().equals(OLD_BACKUP)) {
            commands = commands.withBackup(HostCommands.usual(Product.INCUS).backup());
        }
        if (saved.download().equals(OLD_DOWNLOAD)) {
            commands = commands.withDownload(apt.download());
        } else if (saved.download().isBlank() && saved.update().equals(snap.update())) {
            commands = commands.withDownload(snap.download());
        }
        return switch (saved.update()) {
            case OLD_APT + "--with-new-pkgs upgrade" -> commands.withUpdate(apt.update());
            case OLD_APT + "install /root/pileus-engine.deb" ->
                    commands.withUpdate(HostCommands.usual(Product.PILEUS).update());
            default -> commands;
        };
    }
}
