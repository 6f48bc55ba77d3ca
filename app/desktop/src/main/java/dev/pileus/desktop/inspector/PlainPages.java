package dev.pileus.desktop.inspector;

import dev.pileus.api.Certificate;
import dev.pileus.api.ClusterGroup;
import dev.pileus.api.Operation;
import dev.pileus.api.Warning;
import dev.pileus.desktop.activity.WorkTexts;
import dev.pileus.desktop.cluster.ClusterCertificate;
import dev.pileus.desktop.content.Fact;
import dev.pileus.desktop.content.PlainPage;
import dev.pileus.desktop.resources.ResourceViews;
import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.cluster.Entity;
import dev.pileus.model.cluster.Subject;
import dev.pileus.model.cluster.operations.OperationWork;
import dev.pileus.model.cluster.server.AccessList;
import dev.pileus.model.definitions.warnings.WarningGroup;
import dev.pileus.model.forecast.status.States;
import dev.pileus.model.join.ExpectedMembers;
import dev.pileus.model.members.tokens.ExpectedMember;
import dev.pileus.model.settings.access.OpenToken;
import dev.pileus.model.text.Phrase;
import dev.pileus.model.text.Tone;
import java.time.Instant;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/// Builds the generic inspector page of an entity.
final class PlainPages {
    private PlainPages() {}

    /// Returns the page of an entity; empty if it is not in the cluster or has no generic page.
    static Optional<PlainPage> of(Subject entity, ClusterImage image) {
        return switch (entity) {
            case Entity.Group(var name) -> image.group(name).map(group -> of(group, image));
            case Subject some when some.all().stream().allMatch(Entity.Warning.class::isInstance) ->
                    ofWarnings(some, image);
            case Entity.Certificate(var fingerprint) ->
                    ClusterCertificate.withTrusted(image).stream()
                            .filter(certificate -> certificate.fingerprint().equals(fingerprint))
                            .findFirst()
                            .map(PlainPages::of);
            case Entity.Operation(var id) ->
                    OpenToken.find(image, id)
                            .map(token -> of(token, image))
                            .or(() ->
                                    image.operations().stream()
                                            .filter(operation -> operation.id().equals(id))
                                            .findFirst()
                                            .map(PlainPages::of));
            case Subject several when several.all().size() > 1 ->
                    Optional.of(
                            several(
                                    several.all().size(),
                                    several.all().stream().map(Subject::name).toList()));
            default -> ResourceViews.of(entity).flatMap(view -> view.pageOf(entity, image));
        };
    }

    /// Returns the page of a server; empty if it is not expected to join.
    static Optional<PlainPage> ofExpected(String name, ExpectedMembers expected, Instant now) {
        return expected.named(name).map(server -> of(server, expected.state(server, now)));
    }

    private static PlainPage several(int count, List<String> names) {
        return new PlainPage(
                Phrase.of("inspector.several", count),
                Tone.NEUTRAL,
                Phrase.verbatim(""),
                List.of(lines("inspector.several.names", names)));
    }

    private static PlainPage of(ClusterGroup group, ClusterImage image) {
        var members = group.members().stream().sorted().toList();
        var names = new HashSet<>(members);
        var silent = States.silent(image);
        var instances =
                image.instances().stream()
                        .filter(instance -> names.contains(instance.location()))
                        .count();
        return new PlainPage(
                Phrase.verbatim(group.name()),
                Tone.NEUTRAL,
                Phrase.of("inspector.group.status", members.size(), instances),
                List.of(
                        Fact.of("inspector.group.members", joined(members)),
                        Fact.of(
                                "inspector.group.silent",
                                joined(members.stream().filter(silent::contains).toList())),
                        Fact.of("inspector.description", group.description())));
    }

    /// Returns a property row with only the first 100 lines: a label with thousands would take
    /// seconds to lay out.
    private static Fact lines(String key, List<String> lines) {
        return new Fact(key, Phrase.firstOf(lines, 100, "\n"));
    }

    private static Optional<PlainPage> ofWarnings(Subject selected, ClusterImage image) {
        var ids = selected.all().stream().map(Subject::name).collect(Collectors.toSet());
        var groups =
                WarningGroup.of(
                        image.warnings().stream().filter(one -> ids.contains(one.uuid())).toList());
        return groups.size() > 1
                ? Optional.of(
                        several(
                                ids.size(),
                                groups.stream().map(group -> group.first().type()).toList()))
                : groups.stream().findFirst().map(PlainPages::of);
    }

    private static PlainPage of(WarningGroup group) {
        var warning = group.first();
        var entities = group.warnings().stream().map(Warning::entityUrl).distinct().toList();
        return new PlainPage(
                Phrase.verbatim(warning.type()),
                States.tone(warning),
                PlainPage.joined(
                        States.ofWarning(warning.severity()),
                        States.ofWarning(warning.status()),
                        Phrase.firstOf(group.locations(), 12, ", ")),
                List.of(
                        Fact.of("views.column.message", warning.lastMessage()),
                        Fact.of("views.column.times", String.valueOf(group.count())),
                        new Fact("inspector.warning.first", PlainPage.moment(group.firstSeenAt())),
                        new Fact("views.column.seen", PlainPage.moment(group.lastSeenAt())),
                        Fact.of("inspector.project", warning.project()),
                        lines("inspector.warning.entity", entities)));
    }

    private static PlainPage of(Certificate certificate) {
        var restricted =
                AccessList.isIdentity(certificate)
                        ? "views.certificates.byGroups"
                        : certificate.restricted() ? "views.yes" : "views.no";
        return new PlainPage(
                Phrase.verbatim(certificate.name()),
                Tone.NEUTRAL,
                ClusterCertificate.type(certificate),
                List.of(
                        Fact.of("views.column.fingerprint", certificate.fingerprint()),
                        new Fact(
                                "views.column.expiry",
                                ClusterCertificate.expiry(certificate.certificate())
                                        .<Phrase>map(Phrase.Day::new)
                                        .orElse(Phrase.verbatim(""))),
                        new Fact("views.column.restricted", Phrase.of(restricted)),
                        Fact.of("views.column.projects", joined(certificate.projects())),
                        Fact.of("inspector.description", certificate.description())));
    }

    private static PlainPage of(ExpectedMember expected, Phrase state) {
        var token = expected.token();
        return new PlainPage(
                Phrase.verbatim(expected.name()),
                Tone.NEUTRAL,
                state,
                List.of(
                        Fact.of("inspector.domain", expected.failureDomain()),
                        Fact.of("inspector.groups", joined(expected.groups())),
                        new Fact(
                                "views.column.expiry",
                                token.map(one -> PlainPage.moment(one.expiresAt()))
                                        .orElse(Phrase.verbatim(""))),
                        Fact.of(
                                "join.through",
                                token.map(one -> String.join("\n", one.addresses())).orElse(""))));
    }

    private static PlainPage of(OpenToken token, ClusterImage image) {
        return new PlainPage(
                Phrase.verbatim(token.name()),
                Tone.NEUTRAL,
                Phrase.of(
                        token.isOutdated(image)
                                ? "access.outdated.type"
                                : "views.certificates.type.token"),
                List.of(
                        new Fact("access.column.rights", token.scope().title()),
                        new Fact("views.column.expiry", token.expiry(image.takenAt()))));
    }

    private static PlainPage of(Operation operation) {
        var resources = operation.entityUrls().stream().sorted().collect(Collectors.joining("\n"));
        return new PlainPage(
                WorkTexts.title(OperationWork.of(operation)),
                States.tone(operation),
                PlainPage.joined(States.name(operation), Phrase.verbatim(operation.location())),
                List.of(
                        Fact.of("views.column.progress", operation.progress()),
                        Fact.of("views.column.error", operation.err()),
                        new Fact("views.column.created", PlainPage.moment(operation.createdAt())),
                        new Fact(
                                "inspector.operation.updated",
                                PlainPage.moment(operation.updatedAt())),
                        Fact.of("inspector.operation.resources", resources),
                        Fact.of("views.column.id", operation.id())));
    }

    private static String joined(Collection<String> names) {
        return String.join(", ", names);
    }
}
