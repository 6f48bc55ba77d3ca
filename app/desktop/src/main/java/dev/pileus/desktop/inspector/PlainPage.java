package dev.pileus.desktop.inspector;

import dev.pileus.api.Certificate;
import dev.pileus.api.ClusterGroup;
import dev.pileus.api.Image;
import dev.pileus.api.Network;
import dev.pileus.api.Operation;
import dev.pileus.api.Profile;
import dev.pileus.api.Project;
import dev.pileus.api.StoragePool;
import dev.pileus.api.Warning;
import dev.pileus.desktop.activity.WorkTexts;
import dev.pileus.desktop.cluster.ClusterCertificate;
import dev.pileus.desktop.inspector.Facts.Fact;
import dev.pileus.model.join.ExpectedMember;
import dev.pileus.model.operations.OperationWork;
import dev.pileus.model.server.AccessList;
import dev.pileus.model.status.ImageTexts;
import dev.pileus.model.status.States;
import dev.pileus.model.store.ClusterImage;
import dev.pileus.model.store.Entity;
import dev.pileus.model.text.Phrase;
import dev.pileus.model.text.Tone;
import java.time.Instant;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// The content of the generic inspector page, for entities that only have a list of properties.
///
/// @param status one line under the title
record PlainPage(Phrase title, Tone tone, Phrase status, List<Fact> facts) {
    PlainPage {
        facts = List.copyOf(facts);
    }

    /// Returns the page of an entity; empty if it is not in the cluster or has no generic page.
    static Optional<PlainPage> of(Entity entity, ClusterImage image) {
        return switch (entity) {
            case Entity.Group(var name) ->
                    image.groups().stream()
                            .filter(group -> group.name().equals(name))
                            .findFirst()
                            .map(group -> of(group, image));
            case Entity.StoragePool(var name) -> image.definitions().pool(name).map(PlainPage::of);
            case Entity.Network(var project, var name) ->
                    image.definitions().network(project, name).map(PlainPage::of);
            case Entity.Image(var project, var fingerprint) ->
                    image.definitions().image(project, fingerprint).map(found -> of(found, image));
            case Entity.Profile(var project, var name) ->
                    image.definitions().profile(project, name).map(PlainPage::of);
            case Entity.Project(var name) -> image.definitions().project(name).map(PlainPage::of);
            case Entity.Warning(var id) ->
                    image.warnings().stream()
                            .filter(warning -> warning.uuid().equals(id))
                            .findFirst()
                            .map(PlainPage::of);
            case Entity.Certificate(var fingerprint) ->
                    ClusterCertificate.withTrusted(image).stream()
                            .filter(certificate -> certificate.fingerprint().equals(fingerprint))
                            .findFirst()
                            .map(PlainPage::of);
            case Entity.ExpectedMember(var name) ->
                    ExpectedMember.of(image).stream()
                            .filter(expected -> expected.name().equals(name))
                            .findFirst()
                            .map(PlainPage::of);
            case Entity.Operation(var id) ->
                    image.operations().stream()
                            .filter(operation -> operation.id().equals(id))
                            .findFirst()
                            .map(PlainPage::of);
            case Entity.Several(var all) -> Optional.of(of(all));
            default -> Optional.empty();
        };
    }

    private static PlainPage of(List<Entity> several) {
        return new PlainPage(
                Phrase.of("inspector.several", several.size()),
                Tone.NEUTRAL,
                Phrase.verbatim(""),
                List.of(
                        lines(
                                "inspector.several.names",
                                several.stream().map(Entity::name).toList())));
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

    private static PlainPage of(StoragePool pool) {
        return new PlainPage(
                Phrase.verbatim(pool.name()),
                States.defined(pool.status()),
                joined(Phrase.verbatim(pool.driver()), States.definition(pool.status())),
                List.of(
                        Fact.of("inspector.group.members", sorted(pool.locations())),
                        users(pool.usedBy()),
                        Fact.of("inspector.description", pool.description())));
    }

    private static PlainPage of(Network network) {
        return new PlainPage(
                Phrase.verbatim(network.name()),
                States.defined(network.status()),
                joined(Phrase.verbatim(network.type()), States.definition(network.status())),
                List.of(
                        Fact.of(
                                "inspector.ipv4",
                                network.config().getOrDefault("ipv4.address", "")),
                        Fact.of(
                                "inspector.ipv6",
                                network.config().getOrDefault("ipv6.address", "")),
                        Fact.of("inspector.group.members", sorted(network.locations())),
                        Fact.of("inspector.project", network.project()),
                        users(network.usedBy()),
                        Fact.of("inspector.description", network.description())));
    }

    private static PlainPage of(Image image, ClusterImage cluster) {
        return new PlainPage(
                Phrase.verbatim(ImageTexts.name(image)),
                Tone.NEUTRAL,
                joined(ImageTexts.type(image), Phrase.verbatim(image.architecture())),
                List.of(
                        new Fact("views.column.size", new Phrase.Bytes(image.size())),
                        new Fact("views.column.copies", ImageTexts.copies(image, cluster)),
                        Fact.of("views.column.fingerprint", image.fingerprint()),
                        new Fact("views.column.uploaded", moment(image.uploadedAt())),
                        new Fact("inspector.used", moment(image.lastUsedAt())),
                        new Fact("views.column.expiry", moment(image.expiresAt())),
                        new Fact(
                                "inspector.public",
                                Phrase.of(image.isPublic() ? "views.yes" : "views.no")),
                        Fact.of("inspector.project", image.project()),
                        Fact.of(
                                "inspector.description",
                                image.properties().getOrDefault("description", ""))));
    }

    private static PlainPage of(Profile profile) {
        return new PlainPage(
                Phrase.verbatim(profile.name()),
                Tone.NEUTRAL,
                Phrase.of("inspector.profile.status", profile.project()),
                List.of(
                        Fact.of("views.column.devices", sorted(profile.devices().keySet())),
                        users(profile.usedBy()),
                        Fact.of("inspector.description", profile.description())));
    }

    private static PlainPage of(Project project) {
        return new PlainPage(
                Phrase.verbatim(project.name()),
                Tone.NEUTRAL,
                Phrase.verbatim(""),
                List.of(
                        users(project.usedBy()),
                        Fact.of("inspector.description", project.description())));
    }

    private static Fact users(List<String> urls) {
        return new Fact("inspector.users", UsedByLines.lines(urls));
    }

    /// Returns a property row with only the first 100 lines: a label with thousands would take
    /// seconds to lay out.
    private static Fact lines(String key, List<String> lines) {
        return new Fact(key, Phrase.firstOf(lines, 100, "\n"));
    }

    private static String sorted(Collection<String> names) {
        return names.stream().sorted().collect(Collectors.joining(", "));
    }

    private static PlainPage of(Warning warning) {
        return new PlainPage(
                Phrase.verbatim(warning.type()),
                States.tone(warning),
                joined(
                        Phrase.verbatim(warning.severity()),
                        Phrase.verbatim(warning.status()),
                        Phrase.verbatim(warning.location())),
                List.of(
                        Fact.of("views.column.message", warning.lastMessage()),
                        Fact.of("views.column.times", String.valueOf(warning.count())),
                        new Fact("inspector.warning.first", moment(warning.firstSeenAt())),
                        new Fact("views.column.seen", moment(warning.lastSeenAt())),
                        Fact.of("inspector.project", warning.project()),
                        Fact.of("inspector.warning.entity", warning.entityUrl())));
    }

    private static PlainPage of(Certificate certificate) {
        var restricted =
                AccessList.isIdentity(certificate)
                        ? "views.certificates.byGroups"
                        : certificate.restricted() ? "views.yes" : "views.no";
        return new PlainPage(
                Phrase.verbatim(certificate.name()),
                Tone.NEUTRAL,
                Phrase.verbatim(certificate.type()),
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

    private static PlainPage of(ExpectedMember expected) {
        var token = expected.token();
        return new PlainPage(
                Phrase.verbatim(expected.name()),
                Tone.NEUTRAL,
                Phrase.of(token.isPresent() ? "map.expected.waiting" : "map.expected.joining"),
                List.of(
                        Fact.of("inspector.domain", expected.failureDomain()),
                        Fact.of("inspector.groups", joined(expected.groups())),
                        new Fact(
                                "views.column.expiry",
                                token.map(one -> moment(one.expiresAt()))
                                        .orElse(Phrase.verbatim(""))),
                        Fact.of(
                                "join.through",
                                token.map(one -> String.join("\n", one.addresses())).orElse(""))));
    }

    private static PlainPage of(Operation operation) {
        var resources = operation.entityUrls().stream().sorted().collect(Collectors.joining("\n"));
        return new PlainPage(
                WorkTexts.title(OperationWork.of(operation)),
                States.tone(operation),
                joined(States.name(operation), Phrase.verbatim(operation.location())),
                List.of(
                        Fact.of("views.column.progress", operation.progress()),
                        Fact.of("views.column.error", operation.err()),
                        new Fact("views.column.created", moment(operation.createdAt())),
                        new Fact("inspector.operation.updated", moment(operation.updatedAt())),
                        Fact.of("inspector.operation.resources", resources),
                        Fact.of("views.column.id", operation.id())));
    }

    private static Phrase joined(Phrase... parts) {
        return new Phrase.Joined(
                " · ", Stream.of(parts).filter(part -> !part.equals(Phrase.verbatim(""))).toList());
    }

    private static String joined(Collection<String> names) {
        return String.join(", ", names);
    }

    /// Formats a timestamp, or returns an empty text for the epoch or the year 1, which servers
    /// send for "never".
    private static Phrase moment(Instant moment) {
        return moment.getEpochSecond() <= 0 ? Phrase.verbatim("") : new Phrase.FullMoment(moment);
    }
}
