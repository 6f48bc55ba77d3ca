package dev.pileus.command;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pileus.client.Endpoint;
import dev.pileus.model.backup.job.BackupJournal;
import dev.pileus.model.backup.job.BackupJournals;
import dev.pileus.model.backup.location.BackupStores;
import dev.pileus.model.backup.restic.ResticStore;
import dev.pileus.model.backup.store.CaptureFault;
import dev.pileus.model.backup.store.StoredBackup;
import dev.pileus.model.connections.ClusterRegistry;
import dev.pileus.model.connections.IdentityChoice;
import dev.pileus.model.connections.Route;
import dev.pileus.model.connections.SavedConnection;
import dev.pileus.testkit.RealCluster;
import dev.pileus.testkit.ResticRepository;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// Runs `pileus backup` against a test cluster, into one store.
///
/// @param store the text for `--to` and `--from`
record BackupFixture(RealCluster cluster, Path home, String store) {
    BackupFixture(RealCluster cluster, Path home, Path folder) {
        this(cluster, home, folder.toString());
    }

    BackupFixture(RealCluster cluster, Path home) {
        this(cluster, home, home.resolve("backups"));
    }

    BackupFixture into(Path other) {
        return new BackupFixture(cluster, home, other);
    }

    BackupFixture into(ResticRepository repository) throws IOException {
        ResticStore.of(repository.location(), home.resolve("pileus"), repository.variables())
                .access()
                .save();
        return new BackupFixture(cluster, home, repository.location());
    }

    /// Returns the journal of the runs through the socket.
    BackupJournal journal() {
        var socket = "unix:" + cluster.socket("m1");
        var saved =
                new SavedConnection(
                        socket,
                        List.of(Endpoint.parse(socket)),
                        Optional.empty(),
                        new IdentityChoice.Own(),
                        "");
        var identity =
                new ClusterRegistry(home.resolve("pileus")).read().of(saved, Route.ENVIRONMENT);
        return new BackupJournals(home.resolve("pileus")).find(identity, socket).orElseThrow();
    }

    Path folder() {
        return Path.of(store);
    }

    /// Runs the stock client with the words of a line.
    String client(String line) {
        return cluster.client(line.split(" ", -1));
    }

    InProcessCommand.Result pileus(String... arguments) {
        return InProcessCommand.in(home.resolve("pileus")).run(arguments);
    }

    List<String> arguments(String... more) {
        return Stream.concat(
                        Stream.of(
                                "backup",
                                "run",
                                "--connect=unix:" + cluster.socket("m1"),
                                "--to=" + store),
                        Stream.of(more))
                .toList();
    }

    InProcessCommand.Result run(String... more) {
        return pileus(arguments(more).toArray(String[]::new));
    }

    InProcessCommand.Result runWithToken(String token) {
        return pileus(
                "backup",
                "run",
                "--connect=https://" + cluster.member("m1").hostAndPort(),
                "--token=" + token,
                "--to=" + store);
    }

    StoredBackup complete(String... more) {
        var result = run(more);
        assertThat(result.status()).as(result.toString()).isZero();
        assertWhole(latest());
        return latest();
    }

    /// Requires that a run has failed with an incomplete backup, and returns its omissions.
    List<String> incomplete(InProcessCommand.Result result) {
        assertThat(result.status()).as(result.toString()).isEqualTo(1);
        assertThat(result.err()).contains("is incomplete");
        assertThat(latest().location()).endsWith("-incomplete");
        assertThat(verify(latest()).status()).isEqualTo(1);
        assertThat(verify(latest()).out()).contains("All files match", "is incomplete");
        return omissions(latest());
    }

    /// Requires that a run has stored all archives in an incomplete backup, and returns their
    /// faults.
    List<CaptureFault> torn(InProcessCommand.Result result) {
        assertThat(incomplete(result)).isEmpty();
        return latest().items().stream().flatMap(item -> item.capture().fault().stream()).toList();
    }

    void assertWhole(StoredBackup backup) {
        var result = verify(backup);
        assertThat(result.status()).as(result.toString()).isZero();
    }

    InProcessCommand.Result verify(StoredBackup backup) {
        return pileus("backup", "verify", "--from=" + store, backup.id());
    }

    StoredBackup latest() {
        return BackupStores.of(store, home.resolve("pileus")).read("latest");
    }

    static List<String> omissions(StoredBackup backup) {
        return backup.manifest().orElseThrow().omissions().stream()
                .map(one -> (one.reason().id() + " " + one.subject()).strip())
                .toList();
    }
}
