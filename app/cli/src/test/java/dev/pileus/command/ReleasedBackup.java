package dev.pileus.command;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pileus.api.Json;
import dev.pileus.base.Sha256;
import dev.pileus.model.backup.job.Repositories;
import dev.pileus.model.backup.location.BackupStores;
import dev.pileus.model.backup.store.StoredBackup;
import dev.pileus.testkit.ClusterOptions;
import dev.pileus.testkit.Command;
import dev.pileus.testkit.IncusCluster;
import dev.pileus.testkit.RealCluster;
import dev.pileus.testkit.ResticRepository;
import dev.pileus.trust.ClientCertificates;
import dev.pileus.trust.IdentityPem;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Clock;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import tools.jackson.databind.node.ObjectNode;

/// A copy of the schedule that a release set up with [#main], and of the backup that it took.
/// Placeholders stand for the paths and the member's certificate in the schedule's files; the
/// backup is unchanged.
record ReleasedBackup(Path home) {
    static final String ID = "20260104T020000Z";

    /// Journal 1 and manifest 1.
    static final String PLAIN = "92f43582";

    /// Journal 2, with a consistency and a scheduled test, and saved settings 1.
    static final String WHOLE = "e153f603/whole";

    /// Journal 3 and restic layout 1.
    static final String RESTIC = "e153f603/restic";

    /// Journal 4 and manifest 2.
    static final String TAGGED = "e153f603/tagged";

    private static final Clock SUNDAY =
            Clock.fixed(Instant.parse("2026-01-04T02:00:00Z"), ZoneOffset.UTC);

    /// Copies the files, as if the schedule had been set up for this socket and member.
    static ReleasedBackup copyTo(String fixture, Path home, Path socket, String member)
            throws IOException {
        Command.of("cp", "-R", "src/test/resources/released/" + fixture + "/.", home.toString())
                .output();
        var copy = new ReleasedBackup(home);
        copy.replace(
                Map.of(
                        "@HOME@",
                        home.toString(),
                        "@SOCKET@",
                        socket.toString(),
                        "@MEMBER@",
                        member));
        if (copy.isRestic()) {
            Files.move(copy.workspace().resolveSibling("workspace"), copy.workspace());
        }
        return copy;
    }

    /// Writes the files to the given folder. Needs root, Incus 7, restic and the property
    /// `pileus.door`. Start it with `env -i PATH=...`, since schedules save variables.
    static void main(String[] arguments) throws IOException {
        var target = Files.createDirectories(Path.of(arguments[0]));
        try (var cluster = IncusCluster.start(ClusterOptions.size(1))) {
            furnish(cluster);
            addSettings(cluster);

            var whole = create(cluster, "whole");
            whole.schedule(
                    cluster,
                    "--consistency=pause",
                    "--max-pause=30",
                    "--before=sync",
                    "--after=true");
            succeeded(
                    whole.run(
                            "backup",
                            "schedule",
                            connect(cluster),
                            "--test=" + whole.location(),
                            "--",
                            "--timeout=60",
                            "db"));
            whole.save(cluster, target);

            var restic = create(cluster, "restic");
            var repository = new ResticRepository(restic.home);
            new Repositories(restic.configuration(), repository.variables())
                    .open(repository.location(), Optional.empty());
            restic.schedule(cluster);
            Command.of("rm", "-r", restic.home + "/cache").output();
            Files.move(restic.workspace(), restic.workspace().resolveSibling("workspace"));
            restic.save(cluster, target);

            var tagged = create(cluster, "tagged");
            tagged.schedule(cluster, "--tag=gold");
            tagged.save(cluster, target);
        }
    }

    private static ReleasedBackup create(RealCluster cluster, String name) throws IOException {
        return new ReleasedBackup(Files.createDirectory(cluster.root().resolve(name)));
    }

    private void save(RealCluster cluster, Path target) throws IOException {
        replace(
                Map.of(
                        home.toString(), "@HOME@",
                        cluster.socket("m1").toString(), "@SOCKET@",
                        memberCertificate(cluster), "@MEMBER@",
                        System.getProperty("java.home"), "@JAVA@"));
        Command.of("cp", "-R", home.toString(), target.toString()).output();
    }

    private static void furnish(RealCluster cluster) throws IOException {
        var note = cluster.root().resolve("note");
        client(cluster, "project create shop -c features.profiles=false");
        client(cluster, "profile create small");
        client(cluster, "profile set small limits.processes=200");
        client(cluster, "storage volume create default rows user.owner=db --project shop");
        Files.writeString(table(cluster), "rows");
        client(cluster, "create --empty db -p default -p small -c user.note=kept --project shop");
        client(cluster, "config set db user.tag.gold=true --project shop");
        client(cluster, "storage volume attach default rows db rows /rows --project shop");
        client(
                cluster,
                "file push " + Files.writeString(note, "first") + " db/note --project shop");
        client(cluster, "snapshot create db before --project shop");
        client(
                cluster,
                "file push " + Files.writeString(note, "second") + " db/note --project shop");
    }

    /// Also replaces the cluster's image by one of a few bytes.
    private static void addSettings(RealCluster cluster) throws IOException {
        client(cluster, "config set user.site=tokyo");
        client(cluster, "cluster set m1 user.rack=r7");
        var laptop = new ClientCertificates(SUNDAY, new SecureRandom()).create("laptop");
        var certificate = cluster.root().resolve("laptop.crt");
        Files.writeString(certificate, IdentityPem.of(laptop).certificate());
        client(
                cluster,
                "config trust add-certificate " + certificate + " --restricted --projects=shop");
        var image = Files.createDirectory(cluster.root().resolve("tiny"));
        Files.createDirectory(image.resolve("rootfs"));
        Files.writeString(
                image.resolve("metadata.yaml"), "architecture: x86_64\ncreation_date: 1\n");
        Command.of(
                        "tar",
                        "-czf",
                        image + ".tar.gz",
                        "-C",
                        image.toString(),
                        "metadata.yaml",
                        "rootfs")
                .output();
        client(cluster, "image delete " + RealCluster.IMAGE);
        client(cluster, "image import " + image + ".tar.gz --alias=tiny");
    }

    private void schedule(RealCluster cluster, String... options) throws IOException {
        if (!isRestic()) {
            Files.createDirectory(folder());
        }
        var pileus = InProcessCommand.in(configuration()).with(SUNDAY);
        var words =
                new ArrayList<>(
                        List.of("backup", "schedule", connect(cluster), "--to=" + location()));
        words.addAll(List.of("--on=sunday", "--at=02:00", "--keep-last=2", "--keep-monthly=6"));
        words.addAll(List.of(options));
        succeeded(pileus.run(words.toArray(String[]::new)));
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

    static String connect(RealCluster cluster) {
        return "--connect=unix:" + cluster.socket("m1");
    }

    static String client(RealCluster cluster, String line) {
        return cluster.client(line.split(" ", -1));
    }

    static String memberCertificate(RealCluster cluster) {
        return Json.mapper()
                .readTree(client(cluster, "query /1.0/certificates?recursion=1"))
                .valueStream()
                .filter(certificate -> certificate.required("type").asString().equals("server"))
                .findFirst()
                .orElseThrow()
                .required("fingerprint")
                .asString();
    }

    Path folder() {
        return home.resolve("nas");
    }

    Path configuration() {
        return home.resolve("pileus");
    }

    String location() {
        return isRestic() ? "restic:" + home.resolve("repository") : folder().toString();
    }

    StoredBackup read(String id) {
        return StoredBackup.read(BackupStores.of(location(), configuration()), id);
    }

    private boolean isRestic() {
        return Files.exists(home.resolve("repository"));
    }

    /// Returns the folder in which a release keeps its notes about the repository.
    private Path workspace() {
        var hash = Sha256.hex(location().getBytes(StandardCharsets.UTF_8));
        return configuration().resolve("restic", hash.substring(0, 16));
    }

    InProcessCommand.Result run(String... arguments) {
        return InProcessCommand.in(configuration()).run(arguments);
    }

    /// Runs `pileus backup` on the store, requires success, and returns the output.
    String backup(String... arguments) {
        var words =
                Stream.of(List.of("backup"), List.of(arguments), List.of("--from=" + location()));
        return succeeded(run(words.flatMap(List::stream).toArray(String[]::new)));
    }

    static String succeeded(InProcessCommand.Result result) {
        assertThat(result.status()).as(result.toString()).isZero();
        return result.out();
    }

    /// Returns the arguments with which the release's systemd service starts the launcher.
    String[] job() throws IOException {
        var service = Files.readString(settings("pileus-backup-\\w+\\.service").getFirst());
        return service.replaceFirst("(?s).*ExecStart=nice \\S+ ", "").strip().split(" ", -1);
    }

    ObjectNode journal() throws IOException {
        return (ObjectNode) Json.mapper().readTree(settings("journal.json").getFirst());
    }

    private List<Path> settings(String pattern) throws IOException {
        try (var files = Files.walk(configuration())) {
            return files.filter(Files::isRegularFile)
                    .filter(file -> String.valueOf(file.getFileName()).matches(pattern))
                    .toList();
        }
    }

    private void replace(Map<String, String> texts) throws IOException {
        for (var file : settings(".*")) {
            var content = Files.readString(file);
            for (var text : texts.entrySet()) {
                content = content.replace(text.getKey(), text.getValue());
            }
            Files.writeString(file, content);
        }
    }
}
