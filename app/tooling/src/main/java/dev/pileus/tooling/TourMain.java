package dev.pileus.tooling;

import dev.pileus.api.Image;
import dev.pileus.client.ClientSettings;
import dev.pileus.client.ServerClient;
import dev.pileus.trust.IdentityPem;
import java.io.IOException;
import java.nio.file.Path;

/// Serves a sandbox with fixed data for `./pileus tour`, until the process is ended.
///
/// Usage: `TourMain SOCKET_OF_A_MEMBER NEW_SOCKET`
public final class TourMain {
    private TourMain() {}

    public static void main(String[] arguments) throws IOException {
        var member = Path.of(arguments[0]);
        FixedAnswers answers;
        try (var client = ServerClient.open(ClientSettings.unix(member))) {
            // Installs a fixed cluster certificate for reproducible screenshots. The repair wizard
            // reads it directly from the members' ports, bypassing the proxy that replaces varying
            // values in API responses.
            var pem = IdentityPem.of(FixedAnswers.identity("cluster"));
            client.cluster().replaceCertificate(pem.certificate(), pem.key());
            answers =
                    new FixedAnswers(
                            client.images().list().stream().map(Image::fingerprint).toList());
        }
        new RewritingRelay(member, answers).serve(Path.of(arguments[1]));
    }
}
