package dev.pileus.tooling;

import dev.pileus.api.Image;
import dev.pileus.client.ClientSettings;
import dev.pileus.client.ServerClient;
import dev.pileus.trust.IdentityPem;
import java.io.IOException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Objects;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/// Implements `./pileus tour`: starts and furnishes a sandbox, and runs [Tour] on it through a
/// relay that fixes the values that would differ between runs.
@Command(
        name = "pileus tour",
        description = "Draws the pictures of the guide from a sandbox of its own (needs root).",
        exitCodeOnInvalidInput = 1,
        mixinStandardHelpOptions = true)
public final class TourMain implements Callable<Integer> {
    /// The sandbox's folder. It is fixed, like the port, since the pictures show both.
    private static final Path FOLDER = Path.of("/tmp/pileus-tour");

    private static final Path MEMBER = FOLDER.resolve("m1/unix.socket");
    private static final Path RELAY = FOLDER.resolve("m1/tour.socket");

    @Option(
            names = "--out",
            paramLabel = "DIR",
            description = "where to write the pictures (default: app/docs/guide)")
    private @Nullable Path out;

    private TourMain() {}

    public static void main(String[] arguments) {
        System.exit(new CommandLine(new TourMain()).execute(arguments));
    }

    @Override
    public Integer call() throws IOException, InterruptedException {
        try {
            Files.createDirectory(FOLDER);
        } catch (FileAlreadyExistsException taken) {
            System.err.println(
                    "pileus: another tour runs, or was cut short: ./pileus sandbox down --delete --dir "
                            + FOLDER);
            return 1;
        }
        try (var workspace = ToolWorkspace.in(FOLDER)) {
            // Lets the containers' users pass through.
            Files.setPosixFilePermissions(FOLDER, PosixFilePermissions.fromString("rwx--x--x"));
            return furnish(workspace) ? draw(workspace) : 1;
        }
    }

    private static boolean furnish(ToolWorkspace workspace)
            throws IOException, InterruptedException {
        var script = workspace.source("app/docs/furnish-tour").toString();
        return workspace.startSandbox("--port", "18443", "--instances", "10")
                && workspace.run(script, MEMBER.toString()) == 0;
    }

    private int draw(ToolWorkspace workspace) throws IOException, InterruptedException {
        var pictures = Objects.requireNonNullElse(out, workspace.source("app/docs/guide"));
        new RewritingRelay(MEMBER, fixAnswers()).start(RELAY);
        int status =
                workspace.runTool(
                        "Tour",
                        pictures.toString(),
                        "--fixed-clock",
                        "--connect=unix:" + RELAY,
                        "--size=1440x900");
        if (status == 0) {
            System.out.println("The pictures are in " + pictures);
        }
        return status;
    }

    private static FixedAnswers fixAnswers() {
        try (var client = ServerClient.open(ClientSettings.unix(MEMBER))) {
            // Installs a fixed cluster certificate for reproducible screenshots. The repair wizard
            // reads it directly from the members' ports, bypassing the relay.
            var pem = IdentityPem.of(FixedAnswers.identity("cluster"));
            client.cluster().replaceCertificate(pem.certificate(), pem.key());
            return new FixedAnswers(
                    client.images().list().stream().map(Image::fingerprint).toList());
        }
    }
}
