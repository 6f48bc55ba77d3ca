package dev.pileus.model.hosts;

/// The two commands of an update, which travel in one text as `HostCommands.update`.
///
/// The second is stored there as shell comments, so a program that runs the text as it is updates
/// only the daemon, and one that replaces the text gets no upgrade unasked.
///
/// @param daemon updates the daemon, on all hosts together
/// @param otherPackages upgrades an evacuated host before its reboot; blank for no upgrade
public record UpdateCommands(String daemon, String otherPackages) {
    private static final String PREFIX = "\n#pileus-before-reboot: ";

    public static UpdateCommands parse(String text) {
        int start = text.indexOf(PREFIX);
        return start < 0
                ? new UpdateCommands(text, "")
                : new UpdateCommands(
                        text.substring(0, start),
                        text.substring(start + PREFIX.length()).replace(PREFIX, "\n"));
    }

    /// Returns the text that [#parse] reads.
    public String text() {
        return otherPackages.isBlank()
                ? daemon
                : daemon + PREFIX + otherPackages.replace("\n", PREFIX);
    }
}
