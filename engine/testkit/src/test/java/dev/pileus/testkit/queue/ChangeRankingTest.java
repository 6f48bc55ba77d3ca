package dev.pileus.testkit.queue;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pileus.testkit.Command;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ChangeRankingTest {
    private static final List<TestClass> TESTS =
            List.of(
                    test("app/cli", "command/RetentionIT", "prunes weekly copies"),
                    test("app/model", "model/cluster/LiveIT", "follows events"),
                    test(
                            "app/model",
                            "model/rolling/RebootIT",
                            "import dev.pileus.model.cluster.Image;"),
                    test("engine/server", "server/BridgesIT", "sets dhcp leases weekly"),
                    test("engine/server", "server/ExportsIT", "packs archives"));

    @Test
    void aTestThatNamesTheClassComesBeforeThoseOfItsPackage() {
        assertThat(order(change("app/model", "model/cluster/Image", "", 0)))
                .startsWith("RebootIT", "LiveIT");
    }

    @Test
    void findsATestThatReachesTheCodeOnlyThroughAServer() {
        assertThat(order(change("engine/runtime", "runtime/Dnsmasq", "writes dhcp leases", 0)))
                .startsWith("BridgesIT");
    }

    @Test
    void aChangeOfTheConsoleChoosesNoTestOfTheEngine() {
        assertThat(order(change("app/model", "model/Keep", "weekly dhcp leases", 0)))
                .startsWith("RetentionIT");
    }

    @Test
    void theNewerChangeGoesFirst() {
        assertThat(
                        order(
                                change("engine/runtime", "runtime/Dnsmasq", "dhcp leases", 9),
                                change("engine/runtime", "runtime/Tar", "packs archives", 0)))
                .startsWith("ExportsIT", "BridgesIT");
    }

    @Test
    void readsCommittedAndUncommittedChangesButNoDocuments(@TempDir Path root) throws IOException {
        var script =
                """
                cd "$0" && git init -q
                commit() { git add . && git -c user.name=Test -c user.email=test@example.org commit -qm "$1"; }
                touch Imported.java && commit import
                touch Old.java Edited.java Gone.java && commit first
                rm Gone.java && touch README.md && commit second
                echo edited >Edited.java && touch new.sh
                """;
        Command.of("sh", "-ec", script, root.toString()).output();

        assertThat(RecentChange.read(root))
                .containsExactlyInAnyOrder(
                        new RecentChange("Edited.java", "edited\n", 0),
                        new RecentChange("new.sh", "", 0),
                        new RecentChange("Gone.java", "", 0),
                        new RecentChange("Old.java", "", 1));
        assertThat(RecentChange.read(Files.createDirectory(root.resolve("unpacked")))).isEmpty();
    }

    private static List<String> order(RecentChange... changes) {
        return TESTS.stream()
                .sorted(new ChangeRanking(TESTS).orderFor(List.of(changes)))
                .map(TestClass::simpleName)
                .toList();
    }

    private static TestClass test(String module, String name, String source) {
        return new TestClass("%s/src/test/java/dev/pileus/%s.java".formatted(module, name), source);
    }

    private static RecentChange change(String module, String name, String source, int age) {
        return new RecentChange(
                "%s/src/main/java/dev/pileus/%s.java".formatted(module, name), source, age);
    }
}
