package dev.pileus.client.route;

import java.util.Locale;

/// Why ssh has made no connection.
///
/// @param words the message of ssh
public record SshProblem(Kind kind, SshHost host, String words) {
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

    @Override
    public String toString() {
        return "ssh " + host + ": " + kind.label() + " [" + words + "]";
    }
}
