package dev.pileus.client.route;

import java.util.List;
import java.util.Objects;
import java.util.regex.Pattern;

/// A destination of `ssh`. No part can be taken for an option, or means anything to a shell.
///
/// @param user empty to leave it to the ssh configuration
/// @param host a name, an alias of the ssh configuration, or an address without brackets
/// @param port 0 to leave it to the ssh configuration
public record SshHost(String user, String host, int port) {
    private static final Pattern PARTS =
            Pattern.compile("(?:(.+)@)?(?:\\[(.+)]|([^:@]+))(?::([1-9][0-9]{0,4}))?");
    private static final Pattern USER = Pattern.compile("(\\w[\\w.@+-]*)?");
    private static final Pattern HOST = Pattern.compile("[\\w:][\\w.:-]*");

    public SshHost {
        if (!USER.matcher(user).matches()
                || !HOST.matcher(host).matches()
                || port < 0
                || port > 65_535) {
            throw malformed();
        }
    }

    /// Parses `[USER@]HOST[:PORT]`.
    ///
    /// @throws IllegalArgumentException with a user-facing message in English
    public static SshHost parse(String text) {
        var parts = PARTS.matcher(text.strip());
        if (!parts.matches()) {
            throw malformed();
        }
        return new SshHost(
                Objects.requireNonNullElse(parts.group(1), ""),
                Objects.requireNonNullElse(parts.group(2), parts.group(3)),
                parts.group(4) == null ? 0 : Integer.parseInt(parts.group(4)));
    }

    /// Returns the arguments with which `ssh` logs in to this host.
    public List<String> arguments() {
        return port == 0
                ? List.of(login(host))
                : List.of("-p", Integer.toString(port), login(host));
    }

    @Override
    public String toString() {
        return login(host.contains(":") ? "[" + host + "]" : host) + (port == 0 ? "" : ":" + port);
    }

    private String login(String place) {
        return user.isEmpty() ? place : user + "@" + place;
    }

    /// Omits the text, which may hold a password.
    private static IllegalArgumentException malformed() {
        return new IllegalArgumentException("An ssh host is written [USER@]HOST[:PORT]");
    }
}
