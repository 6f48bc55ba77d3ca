package dev.pileus.cli.cloud;

import dev.pileus.cli.base.Dialogue;
import dev.pileus.cloud.CloudSpec;
import dev.pileus.cloud.CloudSpec.Network.Kind;
import dev.pileus.cloud.HostReport;
import dev.pileus.cloud.plan.CloudProposal;
import dev.pileus.cloud.plan.Survey;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/// Asks for the settings of a new cluster, such as the local pool, Ceph, network and disks, each
/// with a default. When servers are added to an existing cluster, asks only for their disks,
/// uplinks and failure domains.
final class SetupQuestions {
    private static final String NONE = "none";

    private final Dialogue dialogue;
    private final Survey survey;

    SetupQuestions(Dialogue dialogue, Survey survey) {
        this.dialogue = dialogue;
        this.survey = survey;
    }

    /// Asks all set-up questions, and returns the resulting cluster specification.
    ///
    /// @param usual the defaults: the proposal, or the answers of the previous round
    CloudSpec ask(CloudSpec usual) {
        boolean isNew = survey.existing().isEmpty();
        var spec = isNew ? network(ceph(localDriver(usual))) : usual;
        for (var member : spec.members()) {
            var chosen = uplink(disks(member, spec), spec);
            spec = spec.with(member.name(), _ -> chosen);
        }
        var details = spec.ceph().filter(_ -> isNew);
        if (!dialogue.confirm(
                details.isPresent()
                        ? "Set failure domains, or change Ceph's networks, file system or healing?"
                        : "Set failure domains?",
                false)) {
            return spec;
        }
        spec = spec.withMembers(spec.members().stream().map(this::failureDomain).toList());
        return details.isPresent() ? spec.withCeph(details.map(this::cephDetails)) : spec;
    }

    private CloudSpec localDriver(CloudSpec spec) {
        var drivers =
                Stream.concat(CloudProposal.localDrivers(survey).stream(), Stream.of(NONE))
                        .toList();
        var driver = choose("Driver of the local pool", drivers, orNone(spec.localDriver()));
        return spec.withLocalDriver(driver.equals(NONE) ? "" : driver);
    }

    private CloudSpec ceph(CloudSpec spec) {
        boolean wanted =
                CloudProposal.cephObstacles(survey).isEmpty()
                        && dialogue.confirm(
                                "Set up Ceph as shared storage?", spec.ceph().isPresent());
        return spec.withCeph(
                wanted
                        ? spec.ceph().or(() -> Optional.of(CloudProposal.defaultCeph(survey)))
                        : Optional.empty());
    }

    private CloudSpec network(CloudSpec spec) {
        var kinds = CloudProposal.networkKinds(survey).stream().map(SetupQuestions::name).toList();
        var answer = choose("Network of the instances", kinds, name(spec.network().kind()));
        var kind = Kind.valueOf(answer.toUpperCase(Locale.ROOT));
        var network =
                kind == spec.network().kind()
                        ? spec.network()
                        : CloudProposal.network(survey, kind);
        return spec.withNetwork(
                kind == Kind.FAN
                        ? new CloudSpec.Network(
                                kind,
                                text("Subnet of the members, a /16 or /24", network.underlay()))
                        : network);
    }

    private CloudSpec.Member disks(CloudSpec.Member member, CloudSpec spec) {
        boolean takesDisk = !spec.localDriver().isEmpty() && !spec.localDriver().equals("dir");
        return new DiskQuestions(dialogue, host(member))
                .ask(member, spec.ceph().isPresent(), takesDisk);
    }

    private CloudSpec.Member uplink(CloudSpec.Member member, CloudSpec spec) {
        var usable =
                host(member).nics().stream()
                        .filter(nic -> nic.obstacle().isEmpty())
                        .map(HostReport.Nic::name)
                        .toList();
        return spec.network().kind() != Kind.MACVLAN || usable.isEmpty()
                ? member
                : member.withUplink(choose("Uplink of " + member.name(), usable, member.uplink()));
    }

    private CloudSpec.Member failureDomain(CloudSpec.Member member) {
        var usual = member.failureDomain().isEmpty() ? "default" : member.failureDomain();
        var domain = text("Failure domain of " + member.name(), usual);
        return member.withFailureDomain(domain.equals("default") ? "" : domain);
    }

    private CloudSpec.Ceph cephDetails(CloudSpec.Ceph usual) {
        boolean cephfs =
                dialogue.confirm("Create the shared file system remote-fs?", usual.cephfs());
        var outer = text("Ceph's public subnet", usual.publicNetwork());
        var inner = text("A separate subnet for replication", orNone(usual.internalNetwork()));
        var seconds =
                dialogue.ask(
                        "Seconds until a dead member's instances restart elsewhere (0: never)",
                        String.valueOf(usual.healAfter()),
                        answer ->
                                answer.matches("[0-9]{1,9}")
                                        ? Optional.empty()
                                        : Optional.of("Please give a whole number"));
        return new CloudSpec.Ceph(
                cephfs, outer, inner.equals(NONE) ? "" : inner, Integer.parseInt(seconds));
    }

    private String choose(String question, List<String> choices, String usual) {
        var list = String.join(", ", choices);
        return dialogue.ask(
                "%s (%s)".formatted(question, list),
                choices.contains(usual) ? usual : choices.getFirst(),
                answer ->
                        choices.contains(answer)
                                ? Optional.empty()
                                : Optional.of("Please answer one of: " + list));
    }

    /// Asks for a string without validating it; the build plan validates it later.
    private String text(String question, String usual) {
        return dialogue.ask(question, usual, _ -> Optional.empty());
    }

    private HostReport host(CloudSpec.Member member) {
        return survey.server(member.name()).orElseThrow().report().orElseThrow();
    }

    private static String name(Kind kind) {
        return kind.name().toLowerCase(Locale.ROOT);
    }

    private static String orNone(String value) {
        return value.isEmpty() ? NONE : value;
    }
}
