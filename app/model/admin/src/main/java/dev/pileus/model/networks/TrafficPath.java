package dev.pileus.model.networks;

import dev.pileus.model.cluster.MemberImage;
import dev.pileus.model.hosts.services.UplinkGateways;
import dev.pileus.model.networks.acl.AclRule;
import dev.pileus.model.networks.acl.AclTarget;
import dev.pileus.model.networks.acl.AttachedNic;
import dev.pileus.model.networks.acl.NetworkAcl;
import dev.pileus.model.networks.acl.NetworkAclKind;
import dev.pileus.model.resources.ResourceKinds;
import dev.pileus.model.text.Phrase;
import dev.pileus.model.text.Remark;
import dev.pileus.model.text.Tone;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/// Describes the stages through which traffic from outside reaches a network's instances.
public final class TrafficPath {
    private static final int NAMED = 3;

    private TrafficPath() {}

    /// Returns a title and a detail for each stage, from the outside in.
    public static List<Remark> of(NetworkSurvey survey) {
        var network = survey.network();
        var uplink = network.config().getOrDefault("network", "none");
        var stages = new ArrayList<Remark>();
        if (uplink.equals("none")) {
            stages.add(
                    stage(
                            Phrase.verbatim(network.name()),
                            Phrase.verbatim(NetworkSurvey.subnets(network))));
        } else {
            stages.add(
                    stage(
                            Phrase.verbatim(uplink),
                            Phrase.verbatim(
                                    survey.uplink().map(NetworkSurvey::subnets).orElse(""))));
            stages.add(gateway(survey, uplink));
        }
        if (AclTarget.takesAcls(network, survey.image())) {
            stages.add(acls(survey));
        }
        stages.add(instances(survey));
        return stages;
    }

    /// Returns the member that is named like the active gateway's host, or else the host name.
    static String gatewayName(NetworkSurvey survey) {
        var host = survey.chassis();
        return survey.image()
                .member(host)
                .or(() -> survey.image().member(host.replaceFirst("\\..*", "")))
                .map(MemberImage::name)
                .orElse(host);
    }

    private static Remark gateway(NetworkSurvey survey, String uplink) {
        var active = gatewayName(survey);
        var others =
                UplinkGateways.of(survey.image(), Map.of()).stream()
                        .filter(one -> one.uplink().equals(uplink))
                        .flatMap(one -> one.working().stream())
                        .filter(name -> !name.equals(active))
                        .toList();
        return stage(
                active.isEmpty()
                        ? Phrase.of("networks.path.noGateway")
                        : Phrase.of("networks.path.gateway", active),
                others.isEmpty()
                        ? Phrase.of("networks.path.alone")
                        : Phrase.of(
                                survey.image().member(active).isPresent()
                                        ? "networks.path.standBy"
                                        : "networks.path.eligible",
                                Phrase.firstOf(others, NAMED, ", ")));
    }

    private static Remark acls(NetworkSurvey survey) {
        var network = survey.network();
        var names = NetworkAcl.attached(network.config());
        if (names.isEmpty()) {
            return stage(
                    Phrase.of("networks.path.noAcl"),
                    Phrase.of(
                            "networks.path.nicAcls",
                            survey.book().nics().stream()
                                    .filter(nic -> !NetworkAcl.attached(nic.keys()).isEmpty())
                                    .count()));
        }
        var kind = NetworkAclKind.INSTANCE;
        var read =
                names.stream()
                        .flatMap(name ->
                                kind
                                        .find(
                                                new NetworkAcl.Id(network.project(), name),
                                                survey.image())
                                        .stream())
                        .toList();
        long rules =
                read.stream()
                        .flatMap(acl -> acl.ingress().stream())
                        .filter(AclRule::isActive)
                        .count();
        boolean allows =
                network.config()
                        .getOrDefault(NetworkAcl.KEY + ".default.ingress.action", "")
                        .startsWith("allow");
        return stage(
                Phrase.of("networks.path.acl", Phrase.firstOf(names, NAMED, ", ")),
                read.size() < names.size() || kind.doubt(survey.image()).isPresent()
                        ? Phrase.of("networks.path.unread")
                        : Phrase.of(
                                allows ? "networks.path.allows" : "networks.path.rejects", rules));
    }

    private static Remark instances(NetworkSurvey survey) {
        var nics = survey.book().nics();
        boolean complete =
                ResourceKinds.NETWORK
                        .doubts(ResourceKinds.NETWORK.subject(survey.network()), survey.image())
                        .isEmpty();
        if (nics.isEmpty() && !complete) {
            return stage(Phrase.of("networks.path.unknown"), Phrase.of("networks.path.unlisted"));
        }
        return stage(
                Phrase.of(
                        "networks.path.instances",
                        nics.stream().map(AttachedNic::title).distinct().count()),
                complete
                        ? Phrase.of(
                                "networks.path.members",
                                nics.stream()
                                        .map(nic -> nic.instance().location())
                                        .distinct()
                                        .count())
                        : Phrase.of("networks.path.more"));
    }

    private static Remark stage(Phrase title, Phrase detail) {
        return new Remark(Tone.NEUTRAL, title, detail);
    }
}
