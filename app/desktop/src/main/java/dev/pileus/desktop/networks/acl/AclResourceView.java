package dev.pileus.desktop.networks.acl;

import dev.pileus.desktop.content.Column;
import dev.pileus.desktop.content.Fact;
import dev.pileus.desktop.content.PlainPage;
import dev.pileus.desktop.resources.ResourceView;
import dev.pileus.desktop.resources.UsedByLines;
import dev.pileus.desktop.shell.View;
import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.cluster.InstanceKey;
import dev.pileus.model.networks.acl.AclRule;
import dev.pileus.model.networks.acl.NetworkAcl;
import dev.pileus.model.networks.acl.NetworkAclKind;
import dev.pileus.model.text.GuidePage.Table;
import dev.pileus.model.text.NaturalOrder;
import dev.pileus.model.text.Phrase;
import dev.pileus.model.text.Tone;
import java.util.List;
import org.kordamp.ikonli.materialdesign2.MaterialDesignS;

/// Shows network ACLs.
public final class AclResourceView extends ResourceView<NetworkAcl> {
    private static final int NAMED = 20;

    public AclResourceView() {
        super(NetworkAclKind.INSTANCE, View.Place.ACLS, MaterialDesignS.SECURITY_NETWORK);
    }

    @Override
    public Table<NetworkAcl, ?> table() {
        return Table.of(
                "project:default",
                "acl.create",
                List.of(
                        Column.of("name", NetworkAcl::name),
                        Column.number("ingress", acl -> acl.ingress().size()),
                        Column.number("egress", acl -> acl.egress().size()),
                        Column.number("users", acl -> acl.usedBy().size()),
                        Column.of("project", NetworkAcl::project),
                        Column.of("description", NetworkAcl::description)));
    }

    @Override
    public PlainPage page(NetworkAcl acl, ClusterImage cluster) {
        var instances =
                NetworkAclKind.INSTANCE.users(acl.id(), cluster).stream()
                        .map(one -> InstanceKey.of(one).title())
                        .sorted(NaturalOrder.IGNORING_CASE)
                        .toList();
        return new PlainPage(
                Phrase.verbatim(acl.name()),
                Tone.NEUTRAL,
                Phrase.of("acl.status"),
                List.of(
                        new Fact("acl.rules.ingress", lines(acl.ingress())),
                        new Fact("acl.rules.egress", lines(acl.egress())),
                        UsedByLines.fact(acl.usedBy()),
                        new Fact("acl.instances", Phrase.firstOf(instances, NAMED, ", ")),
                        Fact.of("inspector.project", acl.project()),
                        Fact.of("inspector.description", acl.description())));
    }

    @Override
    public String detail(NetworkAcl acl) {
        return acl.description();
    }

    /// Returns one line for each rule.
    public static Phrase lines(List<AclRule> rules) {
        return rules.isEmpty()
                ? Phrase.of("acl.rules.none")
                : new Phrase.Joined("\n", rules.stream().map(AclRule::summary).toList());
    }
}
