package dev.pileus.command;

import dev.pileus.model.change.ErrorTexts;
import dev.pileus.model.change.Planner;
import dev.pileus.model.repair.certificates.ClusterCertificateRequest;
import dev.pileus.model.text.Phrase;
import dev.pileus.trust.IdentityException;
import java.nio.file.Path;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/// `pileus plan certificate`: plans to install a certificate and its key on all members.
@Command(
        name = "certificate",
        description =
                "Plans replacing the cluster certificate. A saved plan names the files, and holds no key.")
final class PlanCertificateCommand extends ConsoleCommand {

    @Mixin private final ConnectOptions connect = new ConnectOptions();
    @Mixin private final PlanOutput output = new PlanOutput();

    @Option(
            names = "--cert",
            paramLabel = "FILE",
            required = true,
            description = "the new certificate, followed by any intermediate ones")
    Path certificate = Path.of("");

    @Option(
            names = "--key",
            paramLabel = "FILE",
            required = true,
            description = "its private key, without a passphrase")
    Path key = Path.of("");

    @Override
    protected int run(Invocation invocation) throws InterruptedException {
        var request = request();
        output.protect(certificate);
        output.protect(key);
        try (var cluster = connect.openToRead(invocation)) {
            var image = ClusterReading.fresh(cluster, invocation);
            var facts = Planner.read(request, cluster.sources(invocation), image);
            return output.save(request, facts, cluster, invocation);
        }
    }

    private ClusterCertificateRequest request() {
        try {
            return ClusterCertificateRequest.of(certificate, key);
        } catch (IdentityException unusable) {
            var advice = ClusterCertificateRequest.explain(unusable).sentences();
            throw new CommandFailure(
                    Phrase.of("certificate.fail.because", advice, ErrorTexts.of(unusable)));
        }
    }
}
