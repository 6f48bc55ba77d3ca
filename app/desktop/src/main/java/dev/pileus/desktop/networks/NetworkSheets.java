package dev.pileus.desktop.networks;

import dev.pileus.desktop.networks.NetworkSheet.Row;
import dev.pileus.desktop.networks.NetworkSheet.RowAction;
import dev.pileus.desktop.networks.acl.AclResourceView;
import dev.pileus.model.forecast.Doubt;
import dev.pileus.model.networks.ForwardKind;
import dev.pileus.model.networks.ListenerKind;
import dev.pileus.model.networks.LoadBalancerKind;
import dev.pileus.model.networks.NetworkItem;
import dev.pileus.model.networks.NetworkPeerKind;
import dev.pileus.model.networks.NetworkSurvey;
import dev.pileus.model.networks.PortMarks;
import dev.pileus.model.networks.PortRoute;
import dev.pileus.model.networks.TrafficPath;
import dev.pileus.model.networks.acl.NetworkAcl;
import dev.pileus.model.networks.acl.NetworkAclKind;
import dev.pileus.model.resources.CollectionKind;
import dev.pileus.model.resources.ResourceKinds;
import dev.pileus.model.text.NaturalOrder;
import dev.pileus.model.text.Phrase;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/// Computes the content of the tabs of a network's page.
final class NetworkSheets {
    private static final List<String> PORTS = List.of("published", "leads", "state");
    private static final Set<String> ADDRESS_TYPES =
            Set.of("static", "dynamic", "gateway", "uplink", "guest");
    private static final Phrase BLANK = Phrase.verbatim("");
    private static final int NAMED = 4;

    private NetworkSheets() {}

    static NetworkSheet overview(NetworkSurvey survey) {
        var rows =
                PortRoute.on(survey.network(), survey.image()).stream()
                        .map(route ->
                                row(
                                        route.publishedAt(),
                                        route,
                                        survey,
                                        List.of(edit(route.owner()))))
                        .toList();
        var none =
                ForwardKind.INSTANCE.isOffered(survey.network(), survey.image())
                        ? "networks.none.ports"
                        : "networks.none.support";
        return new NetworkSheet(
                TrafficPath.of(survey),
                PORTS,
                rows,
                notes(rows, none, survey, ForwardKind.INSTANCE, LoadBalancerKind.INSTANCE));
    }

    static NetworkSheet forwards(NetworkSurvey survey) {
        return listeners(ForwardKind.INSTANCE, "networks.none.forwards", survey);
    }

    static NetworkSheet balancers(NetworkSurvey survey) {
        return listeners(LoadBalancerKind.INSTANCE, "networks.none.balancers", survey);
    }

    /// Lists each listen address, followed by a row for each target of each of its ports.
    private static NetworkSheet listeners(
            ListenerKind<?, ?> kind, String none, NetworkSurvey survey) {
        var rows = new ArrayList<Row>();
        for (var item : kind.on(survey.network(), survey.image())) {
            rows.add(
                    new Row(
                            List.of(
                                    item.id().title(),
                                    Phrase.verbatim(
                                            kind.fields(item).asConfigUpdate().description())),
                            Optional.empty(),
                            changes(item)));
            for (var route : kind.routes(item)) {
                var port =
                        Phrase.verbatim(
                                "    "
                                        + (route.ports().isEmpty()
                                                ? "*"
                                                : route.ports() + "/" + route.protocol()));
                var parts =
                        route.targets().isEmpty()
                                ? Stream.of(route)
                                : route.targets().stream().map(route::to);
                parts.forEach(part -> rows.add(row(port, part, survey, List.of())));
            }
        }
        return new NetworkSheet(List.of(), PORTS, rows, notes(rows, none, survey, kind));
    }

    private static Row row(
            Phrase title, PortRoute route, NetworkSurvey survey, List<RowAction> actions) {
        return new Row(
                List.of(title, route.leadsTo(survey.book())),
                Optional.of(new PortMarks(survey).of(route)),
                actions);
    }

    static NetworkSheet peers(NetworkSurvey survey) {
        var kind = NetworkPeerKind.INSTANCE;
        var rows =
                kind.on(survey.network(), survey.image()).stream()
                        .map(peer ->
                                new Row(
                                        verbatim(
                                                peer.id().name(),
                                                kind.writable(peer).target(),
                                                kind.writable(peer).description()),
                                        Optional.of(kind.mark(peer, survey.image())),
                                        changes(peer)))
                        .toList();
        return new NetworkSheet(
                List.of(),
                List.of("name", "leads", "description", "state"),
                rows,
                notes(rows, "networks.none.peers", survey, kind));
    }

    /// Lists the ACLs of the network's project, with the places on this network that have them.
    static NetworkSheet acls(NetworkSurvey survey) {
        var kind = NetworkAclKind.INSTANCE;
        var rows =
                kind.in(survey.image()).stream()
                        .filter(acl -> acl.project().equals(survey.network().project()))
                        .sorted(Comparator.comparing(NetworkAcl::name, NaturalOrder.IGNORING_CASE))
                        .map(acl -> aclRow(acl, survey))
                        .toList();
        return new NetworkSheet(
                List.of(),
                List.of("name", "applies", "ingress"),
                rows,
                notes(rows, "networks.none.acls", survey, kind));
    }

    private static Row aclRow(NetworkAcl acl, NetworkSurvey survey) {
        boolean attached = NetworkAcl.attached(survey.network().config()).contains(acl.name());
        var nics =
                survey.book().nics().stream()
                        .filter(nic -> NetworkAcl.attached(nic.keys()).contains(acl.name()))
                        .map(nic -> nic.title() + " · " + nic.name())
                        .toList();
        var ofNics =
                nics.isEmpty()
                        ? Phrase.of("networks.acl.unused")
                        : Phrase.firstOf(nics, NAMED, ", ");
        var action = attached ? "networks.attachment.remove" : "networks.attachment.add";
        return new Row(
                List.of(
                        Phrase.verbatim(acl.name()),
                        attached ? Phrase.of("networks.acl.whole") : ofNics,
                        AclResourceView.lines(acl.ingress())),
                Optional.empty(),
                List.of(
                        new RowAction("networks.edit", "acl.edit", acl.id()),
                        new RowAction(
                                action,
                                action,
                                new NetworkActions.AclOnNetwork(
                                        acl.name(),
                                        ResourceKinds.NETWORK.subject(survey.network())))));
    }

    static NetworkSheet addresses(NetworkSurvey survey) {
        var held =
                survey.book().holdings().stream()
                        .map(one ->
                                new Row(
                                        List.of(
                                                Phrase.verbatim(one.address()),
                                                Phrase.verbatim(one.name()),
                                                ADDRESS_TYPES.contains(one.type())
                                                        ? Phrase.of(
                                                                "networks.address." + one.type())
                                                        : Phrase.verbatim(one.type()),
                                                survey.image().members().isEmpty()
                                                        ? BLANK
                                                        : Phrase.verbatim(one.member()),
                                                Phrase.verbatim(one.hwaddr())),
                                        Optional.empty(),
                                        List.of()));
        var listening =
                Stream.<ListenerKind<?, ?>>of(ForwardKind.INSTANCE, LoadBalancerKind.INSTANCE)
                        .flatMap(kind ->
                                kind.on(survey.network(), survey.image()).stream()
                                        .map(item ->
                                                new Row(
                                                        List.of(
                                                                Phrase.verbatim(item.id().name()),
                                                                BLANK,
                                                                Phrase.of(
                                                                        "networks.address."
                                                                                + kind.descriptor()
                                                                                        .id()),
                                                                Phrase.verbatim(
                                                                        item.id().member())),
                                                        Optional.empty(),
                                                        List.of())));
        var rows = Stream.concat(held, listening).toList();
        return new NetworkSheet(
                List.of(),
                List.of("address", "holder", "type", "member", "hwaddr"),
                rows,
                survey.leasesUnread()
                        .map(why -> List.of(Phrase.of("networks.unread.leases", why)))
                        .orElseGet(() -> notes(rows, "definitions.leases.none", survey)));
    }

    /// Says that a table is empty only if its lists have been read.
    private static List<Phrase> notes(
            List<Row> rows, String none, NetworkSurvey survey, CollectionKind<?, ?, ?>... kinds) {
        var doubts =
                Stream.of(kinds)
                        .flatMap(kind ->
                                kind.doubt(survey.image()).stream()
                                        .map(doubt -> {
                                            var list =
                                                    Phrase.of(
                                                            "status.part."
                                                                    + kind.descriptor().id());
                                            return doubt instanceof Doubt.Unread(var part)
                                                    ? Phrase.of(
                                                            "networks.unread.list",
                                                            list,
                                                            part.reason())
                                                    : Phrase.of("status.doubt.pending", list);
                                        }))
                        .toList();
        return doubts.isEmpty() && rows.isEmpty() ? List.of(Phrase.of(none)) : doubts;
    }

    private static RowAction edit(NetworkItem.Id id) {
        return new RowAction("networks.edit", "networks.edit", id);
    }

    private static List<RowAction> changes(NetworkItem item) {
        return List.of(
                edit(item.id()), new RowAction("networks.delete", "definition.delete", item.id()));
    }

    private static List<Phrase> verbatim(String... texts) {
        return Stream.of(texts).map(Phrase::verbatim).toList();
    }
}
