package dev.pileus.command;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pileus.api.Json;
import dev.pileus.testkit.ClusterOptions;
import dev.pileus.testkit.Command;
import dev.pileus.testkit.IncusCluster;
import dev.pileus.testkit.RealCluster;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import tools.jackson.databind.node.ObjectNode;

/// A copy of the schedule that a release set up with [#main], and of the backup that it took.
/// Placeholders stand for the paths and the member's certificate in the schedule's files; the
/// backup is unchanged.
record ReleasedBackup(Path home) {
    static final String ID = "20260104T020000Z";
    private static final Path FILES = Path.of("src/test/resources/released/92f43582");

    /// Copies the files, as if the schedule had been set up for this socket and member.
    static ReleasedBackup copyTo(Path home, Path socket, String member) throws IOException {
        Command.of("cp", "-R", FILES + "/.", home.toString()).output();
        var copy = new ReleasedBackup(home);
        copy.replace(
                Map.of(
                        "@HOME@",
                        home.toString(),
                        "@SOCKET@",
                        socket.toString(),
                        "@MEMBER@",
                        member));
        return copy;
    }

    /// Writes the files to the given folder. Needs root, Incus 7 and the property `pileus.door`.
    static void main(String[] arguments) throws IOException {
        try (var cluster = IncusCluster.start(ClusterOptions.size(1))) {
            var written = new ReleasedBackup(Files.createDirectory(cluster.root().resolve("home")));
            furnish(cluster);
            written.schedule(cluster);
            written.replace(
                    Map.of(
                            written.home.toString(), "@HOME@",
                            cluster.socket("m1").toString(), "@SOCKET@",
                            memberCertificate(cluster), "@MEMBER@"));
            Files.createDirectories(Path.of(arguments[0]));
            Command.of("cp", "-R", written.home + "/.", arguments[0]).output();
        }
    }

    private static void furnish(RealCluster cluster) throws IOException {
        var note = cluster.root().resolve("note");
        client(cluster, "project create shop -c features.profiles=false");
        client(cluster, "profile create small");
        client(cluster, "profile set small limits.processes=200");
        client(cluster, "storage volume create default rows user.owner=db --project shop");
        Files.writeString(table(cluster), "rows");
        client(cluster, "create --empty db -p default -p small -c user.note=kept --project shop");
        client(cluster, "storage volume attach default rows db rows /rows --project shop");
        client(
                cluster,
                "file push " + Files.writeString(note, "first") + " db/note --project shop");
        client(cluster, "snapshot create db before --project shop");
        client(
                cluster,
                "file push " + Files.writeString(note, "second") + " db/note --project shop");
    }

    private void schedule(RealCluster cluster) throws IOException {
        var sunday = Clock.fixed(Instant.parse("2026-01-04T02:00:00Z"), ZoneOffset.UTC);
        var pileus = InProcessCommand.in(home.resolve("pileus")).with(sunday);
        succeeded(
                pileus.run(
                        "backup",
                        "schedule",
                        "--connect=unix:" + cluster.socket("m1"),
                        "--to=" + Files.createDirectory(folder()),
                        "--on=sunday",
                        "--at=02:00",
                        "--keep-last=2",
                        "--keep-monthly=6"));
        succeeded(pileus.run(job()));
        Files.writeString(
                home.resolve("list.json"),
                backup("list", "--format=json").replace(home.toString(), "@HOME@"));
    }

    /// Returns the file in the volume.
    static Path table(RealCluster cluster) {
        return cluster.member("m1")
                .stateDir()
                .resolve("storage-pools/default/custom/shop_rows/table");
    }

    static String client(RealCluster cluster, String line) {
        return cluster.client(line.split(" ", -1));
    }

    static String memberCertificate(RealCluster cluster) {
        return Json.mapper()
                .readTree(client(cluster, "query /1.0/certificates?recursion=1"))
                .required(0)
                .required("fingerprint")
                .asString();
    }

    Path folder() {
        return home.resolve("nas");
    }

    InProcessCommand.Result run(String... arguments) {
        return InProcessCommand.in(home.resolve("pileus")).run(arguments);
    }

    /// Runs `pileus backup` on the folder, requires success, and returns the output.
    String backup(String... arguments) {
        var words = Stream.of(List.of("backup"), List.of(arguments), List.of("--from=" + folder()));
        return succeeded(run(words.flatMap(List::stream).toArray(String[]::new)));
    }

    static String succeeded(InProcessCommand.Result result) {
        assertThat(result.status()).as(result.toString()).isZero();
        return result.out();
    }

    /// Returns the arguments with which the release's systemd service starts the launcher.
    String[] job() throws IOException {
        var service = Files.readString(settings(".service").getFirst());
        return service.replaceFirst("(?s).*ExecStart=nice \\S+ ", "").strip().split(" ", -1);
    }

    ObjectNode journal() throws IOException {
        return (ObjectNode) Json.mapper().readTree(settings("journal.json").getFirst());
    }

    private List<Path> settings(String ending) throws IOException {
        try (var files = Files.walk(home.resolve("pileus"))) {
            return files.filter(Files::isRegularFile)
                    .filter(file -> file.toString().endsWith(ending))
                    .toList();
        }
    }

    private void replace(Map<String, String> texts) throws IOException {
        for (var file : settings("")) {
            var content = Files.readString(file);
            for (var text : texts.entrySet()) {
                content = content.replace(text.getKey(), text.getValue());
            }
            Files.writeString(file, content);
        }
    }
}
