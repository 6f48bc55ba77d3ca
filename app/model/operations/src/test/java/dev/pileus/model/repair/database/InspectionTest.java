package dev.pileus.model.repair.database;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pileus.api.Product;
import dev.pileus.model.connections.Route;
import dev.pileus.model.hosts.AdminCommands;
import dev.pileus.model.hosts.HostRoute;
import dev.pileus.model.repair.AnsweringMembers.DatabaseMember;
import dev.pileus.model.repair.database.Inspection.Attempt;
import dev.pileus.model.text.Phrase;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class InspectionTest {
    private static final String MEMBERS =
            """
            members:
            - {id: 1, name: a, address: '10.0.0.1:844', role: voter}
            - {id: 2, name: b, address: '10.0.0.1:8445', role: voter}
            - {id: 3, name: c, address: '[fd00::3]:8443', role: voter}
            """;

    @TempDir private Path folder;

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    # rows in the local database | chosen | result
                    10.0.0.1:844                 | ''     | verified a
                    10.0.0.1:8445                | b      | verified b
                    10.0.0.1:8445 10.0.0.1:8445  | ''     | verified b
                    [fd00:0::3]:8443             | ''     | verified c
                    10.0.0.4:8443                | ''     | verified spare
                    10.0.0.1:8445                | a      | other b
                    ''                           | ''     | asks
                    10.0.0.9:8443                | ''     | asks
                    10.0.0.1:844 10.0.0.1:8445   | ''     | asks
                    ''                           | c      | stated c
                    """)
    void namesTheMemberByItsOwnDatabaseOrAsks(String rows, String chosen, String result)
            throws Exception {
        var database =
                String.join("", Evidence.words(rows).stream().map(StandInHost::row).toList());

        var attempt = inspect(host().write("state/database/local.db", database), chosen);

        assertThat(
                        switch (attempt) {
                            case Attempt.Found(var one) ->
                                    (one.isVerified() ? "verified " : "stated ") + one.member();
                            case Attempt.OtherMember(var one) -> "other " + one.member();
                            case Attempt.Unidentified _ -> "asks";
                            case Attempt.Failed failed -> failed.words();
                        })
                .isEqualTo(result);
    }

    @Test
    void reportsTheWordsOfAFailedCommand() throws Exception {
        assertThat(inspect(host().write("fail-show", ""), ""))
                .isInstanceOfSatisfying(
                        Attempt.Failed.class,
                        failed -> assertThat(failed.words()).contains("show", "disk is full"));
    }

    @Test
    void refusesTheDirectoryOfAStandaloneServer() throws Exception {
        assertThat(inspect(host().write("state/database/global/members", "members: []"), "a"))
                .isInstanceOf(Attempt.Failed.class);
    }

    private StandInHost host() {
        return StandInHost.of(folder, "10.0.0.1:844", 1, MEMBERS);
    }

    private static Attempt inspect(StandInHost host, String chosen) throws Exception {
        var spare = new DatabaseMember("spare", "https://10.0.0.4:8443", "", Optional.empty());
        return Inspection.run(host, StandInHost.commands(Product.INCUS), chosen, List.of(spare));
    }

    @Test
    void explainsWhyAnAddressBehindAProxyIsNotTried() throws Exception {
        var shell = new HostRoute(Route.parse("socks5://proxy:1080")).shell("root@127.0.0.1");

        var attempt =
                (Inspection.Attempt.Failed)
                        Inspection.run(shell, AdminCommands.usual(Product.INCUS), "", List.of());

        assertThat(attempt.advice()).isEqualTo(Phrase.of("repair.ssh.behindProxy", shell.host()));
    }
}
