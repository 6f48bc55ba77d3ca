package dev.pileus.model.networks;

import dev.pileus.api.StatusCode;
import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.cluster.Link;
import dev.pileus.model.cluster.MemberImage;
import dev.pileus.model.cluster.UnreadPart;
import dev.pileus.model.forecast.Doubt;
import dev.pileus.model.forecast.status.DoubtTexts;
import dev.pileus.model.hosts.services.UplinkGateways;
import dev.pileus.model.networks.acl.AttachedNic;
import dev.pileus.model.networks.acl.PortAccess;
import dev.pileus.model.resources.ResourceKinds;
import dev.pileus.model.text.Phrase;
import dev.pileus.model.text.Remark;
import dev.pileus.model.text.Tone;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Judges whether published ports lead to an instance. A mark is `OK` or `CAUTION` only on
/// evidence, and `NEUTRAL` for unknown. Only a health check shows that a service listens.
public final class PortMarks {
    private final NetworkSurvey survey;
    private final ClusterImage image;
    private final AddressBook book;

    public PortMarks(NetworkSurvey survey) {
        this.survey = survey;
        image = survey.image();
        book = survey.book();
    }

    public Remark of(PortRoute route) {
        var doubt = doubt(route.owner());
        if (doubt.isPresent()) {
            return unknown(doubt.get());
        }
        var owners =
                image.members().stream().filter(route::listensAt).map(MemberImage::name).toList();
        var member = route.owner().member();
        if (!member.isEmpty() && !owners.isEmpty() && !owners.contains(member)) {
            return Remark.caution("networks.mark.foreign", owners.getFirst(), member);
        }
        var marks = route.targets().stream().map(target -> of(route, target)).toList();
        if (marks.size() <= 1) {
            return marks.isEmpty()
                    ? unknown(Phrase.of("networks.doubt.noBackend"))
                    : marks.getFirst();
        }
        long good = marks.stream().filter(one -> one.tone() == Tone.OK).count();
        var worst =
                Stream.of(Tone.CAUTION, Tone.NEUTRAL, Tone.OK)
                        .flatMap(tone -> marks.stream().filter(one -> one.tone() == tone))
                        .findFirst()
                        .orElseThrow();
        return good == 0
                ? worst
                : new Remark(
                        worst.tone(),
                        Phrase.of(
                                checksHealth(route)
                                        ? "networks.mark.healthyCount"
                                        : "networks.mark.runningCount",
                                good,
                                marks.size()),
                        worst.tone() == Tone.OK ? worst.detail() : worst.headline());
    }

    private Optional<Phrase> doubt(NetworkItem.Id owner) {
        if (!(image.link() instanceof Link.Connected)) {
            return Optional.of(Phrase.of("networks.doubt.link"));
        }
        return Stream.of(
                        UnreadPart.Part.INSTANCES,
                        UnreadPart.Part.PROJECTS,
                        UnreadPart.Part.NETWORKS)
                .flatMap(part -> Doubt.about(image, part).stream())
                .findFirst()
                .or(() -> ResourceKinds.collectionOf(owner).doubt(image))
                .map(DoubtTexts::of)
                .or(() -> silence(owner.member()));
    }

    /// Instances and firewall rules outlive their daemon, so its silence proves nothing.
    private Optional<Phrase> silence(String member) {
        return image.member(member)
                .filter(MemberImage::isSilent)
                .map(_ -> Phrase.of("networks.doubt.silent", member));
    }

    private Remark of(PortRoute route, PortRoute.Target target) {
        var member = route.owner().member();
        var holder = book.holder(target.address(), member);
        if (holder.isEmpty()) {
            return unlessHidden(target, member, Remark.caution("networks.mark.noInstance"));
        }
        var nic = holder.get();
        var instance = nic.instance();
        if (!AddressBook.isOn(nic, member)) {
            return spansMembers()
                    ? unknown(Phrase.of("networks.doubt.spans", nic.title()))
                    : unlessHidden(
                            target,
                            member,
                            Remark.caution(
                                    "networks.mark.elsewhere",
                                    nic.title(),
                                    instance.location(),
                                    member));
        }
        var silence = silence(instance.location());
        if (silence.isPresent()) {
            return unknown(silence.get());
        }
        var access = access(route, target, nic);
        if (!instance.isRunning()) {
            return instance.isUp() || instance.statusCode() == StatusCode.STOPPED
                    ? stopped(nic, access)
                    : unknown(Phrase.of("networks.doubt.guest", nic.title()));
        }
        return access.tone() == Tone.CAUTION
                ? access
                : delivery(route, target, nic)
                        .orElseGet(() ->
                                access.tone() == Tone.OK
                                        ? new Remark(
                                                Tone.OK,
                                                Phrase.of(
                                                        checksHealth(route)
                                                                ? "networks.mark.healthy"
                                                                : "networks.mark.running"),
                                                access.headline())
                                        : access);
    }

    /// Also names an ACL that blocks the port, since a start would then not open it.
    private static Remark stopped(AttachedNic nic, Remark access) {
        return access.tone() == Tone.CAUTION
                ? Remark.caution("networks.mark.stoppedAndBlocked", nic.title(), access.headline())
                : Remark.caution("networks.mark.stopped", nic.title());
    }

    /// Returns a mark that says that no instance has an address, unless one may have it unseen.
    private Remark unlessHidden(PortRoute.Target target, String member, Remark mark) {
        return ResourceKinds.NETWORK
                .doubts(ResourceKinds.NETWORK.subject(survey.network()), image)
                .stream()
                .findFirst()
                .map(DoubtTexts::of)
                .or(() ->
                        book.nics().stream()
                                .filter(nic ->
                                        AddressBook.isOn(nic, member)
                                                && nic.instance().statusCode()
                                                        != StatusCode.STOPPED)
                                .filter(nic ->
                                        !book.hasReport(nic) || book.uses(nic, target.address()))
                                .findFirst()
                                .map(nic -> Phrase.of("networks.doubt.holder", nic.title())))
                .map(PortMarks::unknown)
                .orElse(mark);
    }

    private boolean spansMembers() {
        var config = survey.network().config();
        return "fan".equals(config.get("bridge.mode"))
                || config.keySet().stream().anyMatch(key -> key.startsWith("tunnel."));
    }

    private Remark access(PortRoute route, PortRoute.Target target, AttachedNic nic) {
        var access = route.access(target, nic, image, Map.of());
        var acls = String.join(", ", access.acls());
        return switch (access.level()) {
            case UNFILTERED -> new Remark(Tone.OK, Phrase.verbatim(""));
            case ALLOWED -> new Remark(Tone.OK, Phrase.of("networks.mark.allowed", acls));
            case LIMITED -> new Remark(Tone.OK, Phrase.of("networks.mark.limited", acls));
            case UNKNOWN -> unknown(Phrase.of("networks.doubt.acl", acls));
            case PARTLY -> Remark.caution("networks.mark.partly", acls);
            case DENIED -> Remark.caution("networks.mark.denied", acls);
            case NO_RULE -> Remark.caution("networks.mark.noRule", acls);
        };
    }

    /// Returns why traffic that the ACLs allow may still not arrive.
    private Optional<Remark> delivery(PortRoute route, PortRoute.Target target, AttachedNic nic) {
        boolean used = book.uses(nic, target.address());
        if (!used && book.hasReport(nic)) {
            return Optional.of(
                    Remark.caution("networks.mark.unused", nic.title(), target.address()));
        }
        if (book.mayFilter(nic, target.address())) {
            return Optional.of(unknown(Phrase.of("networks.doubt.filter", nic.title())));
        }
        if (!used && !checksHealth(route)) {
            return Optional.of(unknown(Phrase.of("networks.doubt.guest", nic.title())));
        }
        return (checksHealth(route) ? health(route, target, nic) : Optional.<Remark>empty())
                .or(() -> ovnDoubt(nic).map(PortMarks::unknown))
                .or(() -> bridgeFault(nic));
    }

    private Optional<Remark> bridgeFault(AttachedNic nic) {
        if (!survey.network().type().equals("bridge")) {
            return Optional.empty();
        }
        var bridge = survey.bridges().get(HostBridge.memberOf(nic, image));
        return bridge == null
                ? Optional.of(unknown(Phrase.of("networks.doubt.bridge", nic.title())))
                : bridge.fault(nic, book.hostName(nic));
    }

    private Optional<Phrase> ovnDoubt(AttachedNic nic) {
        if (!survey.network().type().equals("ovn")) {
            return Optional.empty();
        }
        if (survey.chassis().isEmpty()) {
            return Optional.of(Phrase.of("networks.doubt.gateway"));
        }
        if (survey.uplink().isEmpty()) {
            return Optional.of(Phrase.of("networks.doubt.uplink"));
        }
        var gateway = TrafficPath.gatewayName(survey);
        return Stream.of(gateway, nic.instance().location())
                .filter(member -> UplinkGateways.hasLostController(image, member))
                .findFirst()
                .map(member -> Phrase.of("networks.doubt.controller", member))
                .or(() -> silence(gateway));
    }

    private boolean checksHealth(PortRoute route) {
        var kind = LoadBalancerKind.INSTANCE;
        return kind.find(route.owner(), image)
                .filter(one -> kind.writable(one).checksHealth())
                .isPresent();
    }

    /// Uses only results for the target's own ports. Incus looks a check up by the listen port, so
    /// a result for another number is that of another service.
    private Optional<Remark> health(PortRoute route, PortRoute.Target target, AttachedNic nic) {
        var unconfirmed = PortAccess.ports(target.ports());
        var results =
                Stream.ofNullable(survey.health().get(route.owner()))
                        .map(state -> state.path("backend_health").path(target.backend()))
                        .filter(backend ->
                                backend.path("address").asString("").equals(target.address()))
                        .flatMap(backend -> backend.path("ports").valueStream())
                        .filter(one ->
                                one.path("protocol").asString("").equals(route.protocol())
                                        && unconfirmed.get(one.path("port").asInt(0)))
                        .collect(Collectors.groupingBy(one -> one.path("status").asString("")));
        if (results.containsKey("offline") || results.containsKey("error")) {
            return Optional.of(Remark.caution("networks.mark.unhealthy", nic.title()));
        }
        results.getOrDefault("online", List.of())
                .forEach(one -> unconfirmed.clear(one.path("port").asInt(0)));
        return unconfirmed.isEmpty()
                ? Optional.empty()
                : Optional.of(
                        unknown(
                                Phrase.of(
                                        target.ports().equals(route.ports())
                                                ? "networks.doubt.health"
                                                : "networks.doubt.healthPort")));
    }

    private static Remark unknown(Phrase why) {
        return Remark.neutral("networks.mark.unknown", why);
    }
}
