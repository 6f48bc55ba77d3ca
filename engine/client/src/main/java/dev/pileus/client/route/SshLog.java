package dev.pileus.client.route;

import dev.pileus.client.route.SshProblem.Kind;
import java.util.List;
import java.util.regex.Pattern;

/// Interprets the messages of OpenSSH, which are never translated. A message that is not recognised
/// counts against the tunnel, not against the target.
final class SshLog {
    private static final String OPEN_FAILED = "open failed: ";
    private static final Pattern UNREACHABLE =
            Pattern.compile(
                    "connect failed: (Connection refused|No route to host|Host is \\w+|\\w+ timed out)");

    private SshLog() {}

    static boolean isLogin(String line) {
        return line.startsWith("debug1: Entering interactive session")
                || line.startsWith("debug2: mux_client_hello_exchange: master version");
    }

    static boolean isForwarding(String line) {
        return line.matches("debug2: channel \\d+: open confirm.*")
                || line.startsWith("debug1: mux_client_request_stdio_fwd: master session id");
    }

    static boolean isChangedKey(String line) {
        return line.contains("REMOTE HOST IDENTIFICATION HAS CHANGED")
                || line.contains("REVOKED HOST KEY");
    }

    /// Returns whether a master has reported a failed forwarding, whose reason only it has logged.
    static boolean isRefusalByMaster(String words) {
        return words.contains("Stdio forwarding request failed: Session open refused by peer");
    }

    /// Explains a failed login. A failed forwarding in these lines is that of a jump host.
    static SshProblem ofLogin(SshHost host, List<String> lines) {
        if (lines.stream().anyMatch(SshLog::isChangedKey)) {
            var facts =
                    lines.stream().filter(line -> line.matches("(SHA256:|Offending ).*")).toList();
            return new SshProblem(Kind.HOST_KEY_CHANGED, host, last(facts));
        }
        var words = last(lines);
        if (words.contains("Host key verification failed")) {
            return new SshProblem(Kind.HOST_KEY_UNKNOWN, host, words);
        }
        boolean denied =
                words.contains("Permission denied (")
                        || words.contains("Too many authentication failures");
        return new SshProblem(denied ? Kind.LOGIN_DENIED : Kind.TUNNEL_BROKEN, host, words);
    }

    /// Explains a failed forwarding. The lines may concern several concurrent ones, so the result
    /// claims only what holds for all of them.
    static SshProblem ofForwarding(SshHost host, List<String> lines) {
        var reasons =
                lines.stream()
                        .filter(line -> line.contains(OPEN_FAILED))
                        .map(line -> line.split(OPEN_FAILED, 2)[1])
                        .distinct()
                        .toList();
        return reasons.isEmpty()
                ? new SshProblem(Kind.TUNNEL_BROKEN, host, last(lines))
                : new SshProblem(common(reasons), host, last(reasons));
    }

    private static Kind common(List<String> reasons) {
        if (reasons.stream().anyMatch(reason -> reason.contains("administratively prohibited"))) {
            return Kind.FORWARDING_FORBIDDEN;
        }
        if (!reasons.stream().allMatch(UNREACHABLE.asPredicate())) {
            return Kind.TUNNEL_BROKEN;
        }
        return reasons.stream().allMatch(reason -> reason.contains("Connection refused"))
                ? Kind.TARGET_REFUSES
                : Kind.TARGET_UNREACHABLE;
    }

    private static String last(List<String> lines) {
        return String.join(" ", lines.subList(Math.max(0, lines.size() - 3), lines.size()))
                .replaceAll("\\p{Cntrl}", " ")
                .strip();
    }
}
