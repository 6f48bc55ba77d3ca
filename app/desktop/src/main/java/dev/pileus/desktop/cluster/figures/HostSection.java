package dev.pileus.desktop.cluster.figures;

import dev.pileus.desktop.base.Lifetime;
import dev.pileus.desktop.cluster.ShownHosts;
import dev.pileus.desktop.inspector.DetailPage;
import dev.pileus.desktop.wizards.FactTable;
import dev.pileus.desktop.wizards.FactTable.Fact;
import dev.pileus.model.cluster.figures.MemberHost;
import dev.pileus.model.text.Messages;
import dev.pileus.model.text.Phrase;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import javafx.scene.Node;
import javafx.scene.layout.VBox;

/// Lists the software and hardware of a member in the inspector.
public final class HostSection {
    private HostSection() {}

    /// Returns the table of a member's software and hardware, which is updated until `shown` ends.
    public static Node of(ShownHosts hosts, String member, Messages messages, Lifetime shown) {
        var box = new VBox();
        box.setId("member-host");
        shown.follow(
                hosts.known().map(known -> Optional.ofNullable(known.get(member))),
                host ->
                        box.getChildren()
                                .setAll(
                                        host.map(found ->
                                                        FactTable.of(
                                                                messages, facts(found, messages)))
                                                .orElseGet(() ->
                                                        DetailPage.remark(
                                                                messages.text(
                                                                        "figures.host.unknown",
                                                                        member)))));
        return box;
    }

    private static List<Fact> facts(MemberHost host, Messages messages) {
        return Stream.of(
                        new Fact("views.column.version", Phrase.verbatim(host.version())),
                        new Fact("figures.host.system", Phrase.verbatim(host.system())),
                        new Fact("views.column.kernel", Phrase.verbatim(host.kernel())),
                        new Fact("figures.host.drivers", Phrase.verbatim(host.drivers())),
                        new Fact("views.column.hardware", host.size()),
                        new Fact("figures.host.machine", Phrase.verbatim(host.machine())),
                        new Fact("figures.host.processors", Phrase.verbatim(host.processors())),
                        new Fact("figures.host.graphics", Phrase.verbatim(host.graphics())),
                        new Fact("figures.host.disks", host.disks()),
                        new Fact("figures.host.interfaces", Phrase.verbatim(host.interfaces())))
                .filter(fact -> !messages.text(fact.value()).isEmpty())
                .toList();
    }
}
