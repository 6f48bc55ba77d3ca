package dev.pileus.command;

import dev.pileus.model.change.PlanRequest;
import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.settings.ServerKeys;
import dev.pileus.model.settings.certificates.AcmeRequest;
import dev.pileus.model.settings.certificates.AcmeStatus;
import java.nio.file.Path;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/// `pileus plan acme`: plans to have the cluster obtain and renew its certificate.
@Command(
        name = "acme",
        description = "Plans having the cluster obtain and renew its certificate by ACME.")
final class PlanAcmeCommand extends PlanningCommand {
    @Option(
            names = "--domain",
            paramLabel = "NAME",
            required = true,
            description = "the DNS name of the cluster")
    String domain = "";

    @Option(
            names = "--email",
            paramLabel = "ADDRESS",
            required = true,
            description = "the contact address for the authority")
    String email = "";

    @Option(
            names = "--directory",
            paramLabel = "URL",
            description = "the ACME directory; by default the cluster's, or else Let's Encrypt")
    private @Nullable String directory;

    @Option(
            names = "--authority",
            paramLabel = "FILE",
            description = "the root certificate of a private authority, for this console")
    private @Nullable Path authority;

    @Override
    PlanRequest request(ConnectedCluster cluster, ClusterImage image) {
        return new AcmeRequest(
                domain,
                email,
                directory == null ? ServerKeys.valueIn(image, AcmeStatus.DIRECTORY) : directory,
                Optional.ofNullable(authority)
                        .map(Path::toAbsolutePath)
                        .or(() -> cluster.connection().current().authority().file()));
    }
}
