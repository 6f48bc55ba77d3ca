package dev.pileus.command;

import dev.pileus.model.change.PlanRequest;
import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.repair.certificates.MemberCertificateRequest;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/// `pileus plan member-certificate`: plans to renew a member's `server.crt` on its host.
@Command(
        name = "member-certificate",
        description =
                "Plans renewing a member's own certificate, which restarts its daemon. Needs host access.")
final class PlanMemberCertificateCommand extends PlanningCommand {
    @Parameters(paramLabel = "MEMBER", description = "the member whose server.crt is renewed")
    String member = "";

    @Override
    PlanRequest request(ConnectedCluster cluster, ClusterImage image) {
        return new MemberCertificateRequest(PlanCommand.known(member, image));
    }
}
