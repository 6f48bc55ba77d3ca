package dev.pileus.cli.cloud;

import dev.pileus.cli.base.CommandException;
import dev.pileus.cli.base.Dialogue;
import dev.pileus.cloud.CloudSpec;
import dev.pileus.cloud.Lookup;
import dev.pileus.cloud.plan.CloudPlan;
import dev.pileus.cloud.plan.CloudProposal;
import dev.pileus.cloud.plan.FoundServer;
import dev.pileus.cloud.plan.Survey;
import dev.pileus.cloud.plan.SurveyedServer;
import dev.pileus.cloud.session.Passphrase;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/// The interactive form of `cloud init`: finds servers, checks them, asks for the settings and
/// builds the cluster.
final class GuidedSetup {
    private static final String AGAIN = "again";

    private final SetupContext context;
    private final Initiator initiator;
    private final Dialogue dialogue;
    private final Report report;

    GuidedSetup(SetupContext context, Dialogue dialogue, Report report) {
        this.context = context;
        this.initiator = context.initiator();
        this.dialogue = dialogue;
        this.report = report;
    }

    /// Runs the interactive set-up, from the search for servers to the finished cluster.
    ///
    /// @param reviewed receives the plan before the final confirmation
    void run(Passphrase passphrase, Consumer<CloudPlan> reviewed) {
        boolean takesPart = takesPart();
        try (var lookup = context.search().apply(context.options().searching(passphrase))) {
            var search = new LookupDialogue(lookup, report, context.clock());
            var found = search.ask(dialogue, context.options().port(), takesPart);
            var self =
                    takesPart
                            ? List.of(new FoundServer(ownAddress(found), initiator.host()))
                            : List.<FoundServer>of();
            var plan = plan(choose(() -> servers(self, search.trusted())));
            var build = new BuildReport(plan, report);
            build.showPlan();
            reviewed.accept(plan);
            if (!dialogue.confirm(
                    plan.erasures().isEmpty() ? "Build it?" : "Erase these disks, and build it?")) {
                throw new CommandException("Nothing was changed");
            }
            build.run(initiator);
        }
    }

    private boolean takesPart() {
        var name = initiator.self().name();
        if (initiator.cluster().isPresent()) {
            report.line(name + " is a member of a cluster. Servers are added to that cluster.");
            return false;
        }
        if (!initiator.canTakePart()) {
            report.line("No daemon answers on this computer, so it only directs the others.");
            return false;
        }
        initiator
                .self()
                .unfinished()
                .ifPresent(spec -> report.line("The set-up of " + names(spec) + " is unfinished."));
        return dialogue.confirm("Is this computer, " + name + ", to be a member?", true);
    }

    private static List<FoundServer> servers(List<FoundServer> self, List<Lookup.Candidate> found) {
        var servers = new ArrayList<>(self);
        found.forEach(one -> servers.add(new FoundServer(one.address(), one.host().orElseThrow())));
        return servers;
    }

    private String ownAddress(List<Lookup.Candidate> found) {
        var likely = initiator.addressesTowards(found);
        if (likely.isEmpty()) {
            throw new CommandException("this computer has no network address");
        }
        var all = initiator.addresses();
        return likely.size() == 1
                ? likely.getFirst()
                : dialogue.ask(
                        "Address at which the other members reach this computer",
                        likely.getFirst(),
                        answer ->
                                all.contains(answer)
                                        ? Optional.empty()
                                        : Optional.of(
                                                "Please answer one of: " + String.join(", ", all)));
    }

    /// Checks the servers and asks which to use, until all chosen ones are ready. Returns the check
    /// results of the chosen servers.
    ///
    /// @param servers called in each round, since a server that was restarted has a new connection
    private Survey choose(Supplier<List<FoundServer>> servers) {
        while (true) {
            var survey = context.survey(servers.get(), report);
            report.line("");
            var usual =
                    survey.servers().stream().allMatch(SurveyedServer::isReady)
                            ? survey.servers().stream()
                                    .map(SurveyedServer::name)
                                    .collect(Collectors.joining(" "))
                            : AGAIN;
            var answer =
                    dialogue.ask(
                            "Servers to use, or \"again\" to repeat the checks",
                            usual,
                            text ->
                                    text.equals(AGAIN)
                                            ? Optional.empty()
                                            : complaint(survey, words(text)));
            if (!answer.equals(AGAIN)) {
                return survey.only(words(answer));
            }
        }
    }

    private static Set<String> words(String text) {
        return Set.copyOf(List.of(text.split("[,\\s]+", -1)));
    }

    private static Optional<String> complaint(Survey survey, Set<String> names) {
        return names.stream()
                .filter(name -> survey.server(name).isEmpty())
                .map(name -> "There is no server \"" + name + "\"")
                .findFirst()
                .or(() ->
                        survey.only(names).servers().stream()
                                .filter(server -> !server.isReady())
                                .map(server -> server.name() + " is not ready")
                                .findFirst());
    }

    /// Asks for the cluster's settings until they make a plan without obstacles. An unfinished
    /// set-up may be continued with its earlier answers.
    private CloudPlan plan(Survey survey) {
        var questions = new SetupQuestions(dialogue, survey);
        var spec = CloudProposal.of(survey, context.ids().get());
        if (survey.unfinished().isEmpty()
                || !dialogue.confirm("Go on with the answers of the unfinished set-up?", true)) {
            spec = questions.ask(spec);
        }
        while (true) {
            var plan = CloudPlan.of(spec, survey);
            if (plan.obstacles().isEmpty()) {
                return plan;
            }
            report.heading("This cannot be built:");
            report.notices(plan.obstacles());
            if (!dialogue.confirm("Change the answers?", true)) {
                throw new CommandException("Nothing was changed");
            }
            spec = questions.ask(spec);
        }
    }

    private static String names(CloudSpec spec) {
        return spec.members().stream()
                .map(CloudSpec.Member::name)
                .collect(Collectors.joining(", "));
    }
}
