package dev.pileus.cli.cloud;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.pileus.cloud.HostReport.Disk.State;
import dev.pileus.cloud.plan.FakeHost;
import dev.pileus.cloud.plan.FakeLan;
import dev.pileus.cloud.preseed.CloudPreseed;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class UnattendedSetupTest {
    private static final String THREE =
            """
            initiator: a
            session_passphrase: one two three four
            storage: {ceph: [{find: id == sdb}]}
            systems:
            - name: a
            - {name: b, address: 192.0.2.12}
            - name: c
            """;
    private static final String FOUR = THREE + "- name: d\n";

    private final FakeLan lan = new FakeLan();
    private final FakeHost a = add("a");
    private final FakeHost b = add("b");
    private final FakeHost c = add("c");
    private final FakeHost d = add("d");
    private final FakeTerminal terminal = new FakeTerminal();
    private final Path folder;

    UnattendedSetupTest(@TempDir Path folder) {
        this.folder = folder;
    }

    @Test
    void buildsOnlyTheListedServersAndErasesOnlyTheMatchedDisks() throws IOException {
        run(THREE, b, c, d);

        assertThat(lan.members).containsOnlyKeys("a", "b", "c");
        assertThat(erased())
                .containsExactly("a erase /dev/sdb", "b erase /dev/sdb", "c erase /dev/sdb");
        assertThat(lan.pools).containsOnlyKeys("local", "remote");
        assertThat(terminal.addedAddresses).containsExactly("192.0.2.12:9443");
    }

    @Test
    void changesNothingIfAServerIsMissingUnreadyOrHasDataOnANamedDisk() {
        assertThatThrownBy(() -> run(THREE, b)).hasMessageStartingWith("not found: c.");

        c.addDisk("/dev/sdc", 100, State.HOLDS_DATA);
        assertThatThrownBy(() -> run(THREE + "  storage: {local: {path: /dev/sdc}}", b, c))
                .hasMessageContaining("does not fit");
        assertThat(terminal.output()).contains("/dev/sdc on c holds data");

        c.version = "2.0";
        assertThatThrownBy(() -> run(THREE, b, c))
                .hasMessageContaining("not all servers are ready");
        assertThat(lan.log).isEmpty();
    }

    @Test
    void refusesSettingsForCephWithoutDisks() {
        assertThatThrownBy(() -> run("systems: [{name: a}]\nceph: {cephfs: true}"))
                .hasMessageContaining("does not fit");
        assertThat(terminal.output()).contains("chooses no disk");
    }

    @Test
    void theSameFileGoesOnAfterAFailureAndThenChangesNothing() throws IOException {
        c.failsAt = "addOsd";
        assertThatThrownBy(() -> run(THREE, b, c)).hasMessage("the set-up is not complete");
        c.failsAt = "";

        run(THREE, b, c);
        assertThat(erased()).hasSize(3);
        assertThat(lan.pools).containsKey("remote");

        lan.log.clear();
        run(THREE);
        assertThat(lan.log).isEmpty();
        assertThat(terminal.output()).contains("Nothing was changed");
    }

    @Test
    void aServerThatHasJoinedWithoutItsDisksIsNotTakenForFinished() throws IOException {
        run(THREE, b, c);
        d.failsAt = "addOsd";
        assertThatThrownBy(() -> run(FOUR, d)).hasMessage("the set-up is not complete");
        assertThat(lan.members).containsKey("d");
        d.failsAt = "";

        run(FOUR, d);

        assertThat(lan.log).contains("d addOsd");
        assertThat(folder).isEmptyDirectory();
    }

    @Test
    void addedServersCannotDifferFromTheCluster() throws IOException {
        run(THREE, b, c);

        assertThatThrownBy(() -> run(FOUR + "local_driver: dir", d))
                .hasMessageContaining("does not fit");
        assertThat(terminal.output())
                .contains("\"local_driver\" as dir, but the cluster has btrfs");
    }

    @Test
    void aJoinerLeavesAtOnceIfItIsFinishedOrNotListed() throws IOException {
        run(THREE, b, c);

        joiner(b).run(read(THREE));
        assertThat(terminal.output()).contains("b is already a member");
        assertThatThrownBy(() -> joiner(d).run(read(THREE)))
                .hasMessageContaining("not among the systems");
        assertThatThrownBy(() -> joiner(d).run(read("version: 1")))
                .hasMessageContaining("no session_passphrase");
    }

    private Joiner joiner(FakeHost host) {
        return new Joiner(host, host.inspect(), new SessionOptions(), terminal.report());
    }

    private FakeHost add(String name) {
        var host = lan.add(name);
        host.addDisk("/dev/sdb", 100, State.FREE);
        host.addDisk("/dev/sdc", 50, State.FREE);
        return host;
    }

    private List<String> erased() {
        return lan.log.stream().filter(line -> line.contains("erase")).sorted().toList();
    }

    private void run(String text, FakeHost... waiting) throws IOException {
        new UnattendedSetup(read(text), terminal.context(a, folder, waiting), terminal.report())
                .run();
    }

    private static CloudPreseed read(String text) throws IOException {
        return CloudPreseed.read(new ByteArrayInputStream(text.getBytes(UTF_8)));
    }
}
