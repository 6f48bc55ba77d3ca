package dev.pileus.command;

import dev.pileus.model.forecast.maintenance.MemberVerdict;
import dev.pileus.model.hosts.services.HostInquiry;
import dev.pileus.model.hosts.services.ServiceAnswer;
import dev.pileus.model.members.maintenance.VerdictBriefings;
import dev.pileus.model.text.Phrase;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/// `pileus maintain verdict`: prints the answer to "Safe to reboot?" of a member.
@Command(
        name = "verdict",
        description = {
            "Asks all that runs on a member's host whether the host may go down.",
            "Exits with 0 for yes, 2 for wrong arguments, 3 for unknown, 4 for no or not yet, and 5 if the member must be evacuated first or another one stay up."
        })
final class VerdictCommand extends ConsoleCommand {
    private static final int UNKNOWN = 3;
    private static final int CONDITIONAL = 5;

    @Mixin private final ConnectOptions connect = new ConnectOptions();

    @Parameters(paramLabel = "MEMBER", description = "the member whose host is to go down")
    String member = "";

    @Override
    protected int run(Invocation invocation) throws InterruptedException {
        try (var cluster = connect.openToRead(invocation)) {
            var image = ClusterReading.fresh(cluster, invocation);
            MemberSelection.require(member, image);
            var informed =
                    HostInquiry.inform(
                            cluster.hosts(invocation), image, List.of(member), invocation.clock());
            var verdict = MemberVerdict.of(informed, member);

            var briefing = VerdictBriefings.of(verdict, informed, invocation.messages());
            invocation.println(briefing.head().sentences());
            BriefingText.lines(briefing, invocation).forEach(invocation::println);
            if (verdict.services().values().stream()
                    .anyMatch(one -> one.state() == ServiceAnswer.State.UNKNOWN)) {
                invocation.println(Phrase.of("services.health.setUp"));
            }
            return switch (verdict.answer()) {
                case NOW -> verdict.rivals().isEmpty() ? 0 : CONDITIONAL;
                case AFTER_EVACUATION -> CONDITIONAL;
                case UNKNOWN -> UNKNOWN;
                case WAIT, NO -> RunnerCommand.REFUSED;
            };
        }
    }
}
