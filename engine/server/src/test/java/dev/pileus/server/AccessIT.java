package dev.pileus.server;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pileus.server.http.RouteTable.Route;
import dev.pileus.testkit.StockClients;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Asks every route as everybody there is, and compares the answers with the table in `access.txt`.
///
/// The requests concern project `p1` and name things that do not exist, with a document that is cut
/// short: 400 and 404 mean that the caller was let in. The columns are a stranger, clients limited
/// to `p2` and to `p1`, an unlimited client and a member. A route that is missing in the table
/// fails the test.
@StockClients
class AccessIT {
    /// The daemon ends, or forgets the member: only those are asked who may not.
    private static final Set<String> LAST = Set.of("/internal/shutdown", "/internal/join/{name}");

    @TempDir Path folder;

    @Test
    void everybodyGetsWhatTheTableSays() throws IOException {
        try (var member = TestMember.start(folder)) {
            member.home().incus("project", "create", "p1").output();
            member.home().incus("project", "create", "p2").output();
            var callers =
                    List.of(
                            member.stranger(),
                            member.guest("p2"),
                            member.guest("p1"),
                            member.friend(),
                            member.colleague());
            var actual =
                    member.routes().stream()
                            .sorted(
                                    Comparator.comparing((Route route) -> route.path().toString())
                                            .thenComparing(Route::method))
                            .map(route -> line(route, route.path().toString(), callers))
                            .collect(Collectors.joining());
            // to review new routes with diff
            Files.writeString(
                    Files.createDirectories(Path.of("target")).resolve("access.txt"), actual);
            assertThat(actual).isEqualTo(table());
            for (var route : member.routes()) {
                var path = route.path().toString();
                if (path.startsWith("/1.0/instances")) {
                    var alias = path.replace("/instances", "/containers");
                    assertThat(actual).as(alias).contains(line(route, alias, callers));
                }
            }
        }
    }

    private static String line(Route route, String template, List<HttpsPeer> callers) {
        var path = template.replaceAll("\\{\\w+}", "x1") + "?project=p1";
        var statuses =
                callers.stream()
                        .limit(LAST.contains(route.path().toString()) ? 3 : callers.size())
                        .map(caller -> caller.ask(route.method(), path, "{").status())
                        .map(String::valueOf)
                        .collect(Collectors.joining("  "));
        return "%-6s  %s  %s%n".formatted(route.method(), statuses, route.path());
    }

    private static String table() throws IOException {
        try (var text = AccessIT.class.getResourceAsStream("access.txt")) {
            return new String(Objects.requireNonNull(text).readAllBytes(), StandardCharsets.UTF_8);
        }
    }
}
