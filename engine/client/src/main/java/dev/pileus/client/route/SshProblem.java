package dev.pileus.client.route;

import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;

/// Why ssh has made no connection. Its string form travels as the detail of a failure, and [#in]
/// reads it back.
///
/// @param words the message of ssh
public record SshProblem(Kind kind, SshHost host, String words) {
    private static final Pattern TEXT = Pattern.compile("ssh (\\S+): ([a-z ]+) \\[(.*?)](?:\\)|$)");

    /// What has failed: the tunnel, or the target behind a working tunnel.
    public enum Kind {
        NOT_INSTALLED,
        HOST_KEY_CHANGED,
        HOST_KEY_UNKNOWN,
        LOGIN_DENIED,
        TUNNEL_BROKEN,
        FORWARDING_FORBIDDEN,
        /// The host has no program that can connect to a unix socket.
        NO_RELAY,
        NO_SOCKET,
        SOCKET_FORBIDDEN,
        TARGET_REFUSES,
        TARGET_UNREACHABLE,
        /// The login has worked, but the connection was neither made nor refused in time.
        TARGET_SILENT;

        /// Returns whether the failure says nothing about the daemon.
        public boolean isOfRoute() {
            return switch (this) {
                case NO_SOCKET, TARGET_REFUSES, TARGET_UNREACHABLE, TARGET_SILENT -> false;
                default -> true;
            };
        }

        /// Returns whether the ssh host has reported on the target, which a hanging tunnel cannot.
        public boolean isOfTarget() {
            return !isOfRoute() && this != TARGET_SILENT;
        }

        private String label() {
            return name().toLowerCase(Locale.ROOT).replace('_', ' ');
        }
    }

    /// Finds a problem in the text of a failure.
    public static Optional<SshProblem> in(String text) {
        var parts = TEXT.matcher(text);
        if (!parts.find()) {
            return Optional.empty();
        }
        try {
            var kind = Kind.valueOf(parts.group(2).toUpperCase(Locale.ROOT).replace(' ', '_'));
            return Optional.of(new SshProblem(kind, SshHost.parse(parts.group(1)), parts.group(3)));
        } catch (IllegalArgumentException otherText) {
            return Optional.empty();
        }
    }

    @Override
    public String toString() {
        return "ssh " + host + ": " + kind.label() + " [" + words + "]";
    }
}
