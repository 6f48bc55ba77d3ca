package dev.pileus.api;

/// The server implementation. Use it only for display names and commands; detect features by API
/// extension.
public enum Product {
    INCUS("Incus", "incus"),
    LXD("LXD", "lxc"),
    PILEUS("Pileus", "incus"),
    UNKNOWN("", "incus");

    private final String title;
    private final String command;

    Product(String title, String command) {
        this.title = title;
        this.command = command;
    }

    static Product of(String server) {
        return switch (server) {
            case "incus" -> INCUS;
            case "lxd" -> LXD;
            case "pileus" -> PILEUS;
            default -> UNKNOWN;
        };
    }

    /// Returns the display name; empty for an unknown product.
    public String title() {
        return title;
    }

    /// Returns the command-line client for this product: `incus` or `lxc`.
    public String command() {
        return command;
    }
}
