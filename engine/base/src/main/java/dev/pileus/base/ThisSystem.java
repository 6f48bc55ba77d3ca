package dev.pileus.base;

/// Tells which operating system this process runs on.
public final class ThisSystem {
    private static final String NAME = System.getProperty("os.name", "");

    private ThisSystem() {}

    public static boolean isLinux() {
        return NAME.equals("Linux");
    }

    public static boolean isWindows() {
        return NAME.startsWith("Windows");
    }
}
