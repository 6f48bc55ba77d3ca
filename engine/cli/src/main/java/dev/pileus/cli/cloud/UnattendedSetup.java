package dev.pileus.cli.cloud;

import dev.pileus.api.ClusterMember;
import dev.pileus.cli.base.CommandException;
import dev.pileus.client.HostAddress;
import dev.pileus.cloud.Lookup;
import dev.pileus.cloud.Notice;
import dev.pileus.cloud.plan.CloudPlan;
import dev.pileus.cloud.plan.FoundServer;
import dev.pileus.cloud.plan.SurveyedServer;
import dev.pileus.cloud.preseed.CloudPreseed;
import dev.pileus.cloud.preseed.PreseedChoices;
import java.util.ArrayList;
import java.util.List;

/// The initiator's side of `cloud init --preseed`.
final class UnattendedSetup {
    private final CloudPreseed preseed;
    private final SetupContext context;
    private final Initiator initiator;
    private final Report report;

    UnattendedSetup(CloudPreseed preseed, SetupContext context, Report report) {
        this.preseed = preseed;
        this.context = context;
        this.initiator = context.initiator();
        this.report = report;
    }

    void run() {
        if (preseed.systems().isEmpty()) {
            throw new CommandException("the preseed lists no systems");
        }
        var wanted = wanted();
        if (wanted.isEmpty()) {
            report.line(
                    "All systems of the preseed are members of this cluster. Nothing was changed.");
            return;
        }
        var others = wanted.stream().filter(system -> !isSelf(system)).toList();
        if (others.isEmpty()) {
            build(servers(true, List.of()));
            return;
        }
        var settings = context.options().searching(preseed.session());
        try (var lookup = context.search().apply(settings)) {
            others.stream()
                    .map(CloudPreseed.Server::address)
                    .filter(address -> !address.isEmpty())
                    .forEach(address ->
                            lookup.add(
                                    new HostAddress(address, context.options().port()).toString()));
            var names = others.stream().map(CloudPreseed.Server::name).toList();
            var found =
                    new LookupDialogue(lookup, report, context.clock())
                            .awaitAll(names, settings.timeout());
            build(servers(others.size() < wanted.size(), found));
        }
    }

    /// Returns the systems that are not yet complete members of this computer's cluster.
    private List<CloudPreseed.Server> wanted() {
        var members = new ArrayList<String>();
        initiator
                .cluster()
                .flatMap(cluster -> cluster.daemon().cluster())
                .ifPresent(facts -> {
                    facts.members().stream().map(ClusterMember::serverName).forEach(members::add);
                    members.add(initiator.self().name());
                    var pending = initiator.pending().names();
                    if (members.removeAll(pending)) {
                        report.line(
                                "Adding %s is unfinished, as recorded in %s."
                                        .formatted(
                                                String.join(", ", pending),
                                                initiator.pending().file()));
                    }
                });
        return preseed.systems().stream()
                .filter(system -> members.stream().noneMatch(system.name()::equalsIgnoreCase))
                .toList();
    }

    private boolean isSelf(CloudPreseed.Server system) {
        return system.name().equalsIgnoreCase(initiator.self().name());
    }

    /// Returns the servers to set up with their addresses: this computer first if it takes part, in
    /// which case it bootstraps the new cluster, then the found servers in the preseed's order.
    private List<FoundServer> servers(boolean withSelf, List<Lookup.Candidate> found) {
        var servers = new ArrayList<FoundServer>();
        if (withSelf) {
            var own = initiator.addressesTowards(found);
            var address = preseed.addressOf(initiator.self());
            if (address.isEmpty() && own.size() != 1) {
                throw new CommandException(
                        "cannot tell at which address the others reach %s; give its address, or lookup_subnet"
                                .formatted(initiator.self().name()));
            }
            servers.add(new FoundServer(address.orElseGet(own::getFirst), initiator.host()));
        }
        for (var candidate : found) {
            var host = candidate.host().orElseThrow();
            var address = preseed.addressOf(host.host().inspect()).orElse(candidate.address());
            servers.add(new FoundServer(address, host));
        }
        return servers;
    }

    private void build(List<FoundServer> servers) {
        var survey = context.survey(servers, report);
        if (!survey.servers().stream().allMatch(SurveyedServer::isReady)) {
            throw new CommandException("not all servers are ready. Nothing was changed");
        }
        var choices = PreseedChoices.of(preseed, survey, context.ids().get());
        refuseOnError(choices.notices());
        var plan = CloudPlan.of(choices.spec(), survey);
        refuseOnError(plan.obstacles());
        var build = new BuildReport(plan, report);
        build.showPlan();
        build.run(initiator);
    }

    private void refuseOnError(List<Notice> notices) {
        if (!notices.isEmpty()) {
            report.heading("About the preseed:");
            report.notices(notices);
        }
        if (Notice.anyError(notices)) {
            throw new CommandException("the preseed does not fit the servers. Nothing was changed");
        }
    }
}
