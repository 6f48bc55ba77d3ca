package dev.pileus.desktop.definitions;

import dev.pileus.desktop.base.Lifetime;
import dev.pileus.desktop.context.ClusterContext;
import dev.pileus.desktop.inspector.DetailPage;
import dev.pileus.desktop.inspector.DetailPage.DetailTab;
import dev.pileus.desktop.inspector.Inspector;
import dev.pileus.desktop.theme.ToneStyle;
import dev.pileus.desktop.theme.Widgets;
import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.cluster.Entity;
import dev.pileus.model.cluster.MemberImage;
import dev.pileus.model.cluster.Subject;
import dev.pileus.model.definitions.DefinitionPlan;
import dev.pileus.model.definitions.DefinitionRequest;
import dev.pileus.model.definitions.DefinitionRequest.Kind;
import dev.pileus.model.definitions.DefinitionSurvey;
import dev.pileus.model.text.Messages;
import dev.pileus.model.text.Phrase;
import dev.pileus.model.text.Tone;
import java.util.List;
import javafx.scene.Node;
import javafx.scene.layout.VBox;

/// Shows in the overview of a pool or network on which members its creation failed, and why.
/// Servers do not store the reason, so it is known only for an attempt by this console.
final class CreationFailure {
    private static final int NAMED = 10;

    private final ClusterContext context;

    CreationFailure(ClusterContext context) {
        this.context = context;
    }

    void addTo(Inspector inspector) {
        inspector.add(
                new DetailTab(
                        DetailTab.OVERVIEW,
                        Phrase.verbatim(""),
                        entity ->
                                entity instanceof Entity.StoragePool
                                        || entity instanceof Entity.Network,
                        entity -> (messages, shown) -> open(entity, messages, shown)),
                context.lifetime());
    }

    private Node open(Subject entity, Messages messages, Lifetime shown) {
        var request =
                entity instanceof Entity.Network(var project, var name)
                        ? DefinitionRequest.begun(Kind.NETWORK, project, name, "")
                        : DefinitionRequest.begun(Kind.POOL, "", entity.name(), "");
        var image = context.cluster().image();
        var where =
                DetailPage.list(
                        context.tasks(),
                        messages,
                        shown,
                        image.map(now -> List.of(request.in(now), reason(request))),
                        () -> where(request, context.image()),
                        text -> headline(messages.text(text)),
                        "");
        var why = DetailPage.remark("");
        var box = new VBox(4, where, why);
        box.setId("creation-failure");
        shown.follow(
                image,
                now -> {
                    Widgets.show(box, request.in(now).isErrored());
                    why.setText(messages.text(reason(request)));
                });
        return box;
    }

    /// Queries each member and returns a line that names those on which the creation is incomplete;
    /// empty unless the pool or network is errored. Blocks.
    private List<Phrase> where(DefinitionRequest request, ClusterImage image) {
        if (!request.in(image).isErrored()) {
            return List.of();
        }
        var shares = DefinitionSurvey.shares(request, context.server(), image);
        var names =
                DefinitionSurvey.unready(request, shares, image).stream()
                        .map(MemberImage::name)
                        .toList();
        return List.of(
                names.isEmpty()
                        ? Phrase.of("definitions.failure.somewhere")
                        : Phrase.of(
                                "definitions.failure.where", Phrase.firstOf(names, NAMED, ", ")));
    }

    /// Returns the server's error message if this console's last change to the pool or network was
    /// a failed creation; otherwise a text saying that the reason is unknown.
    private Phrase reason(DefinitionRequest request) {
        return context.plans()
                .lastOutcome(request.entity())
                .flatMap(DefinitionPlan::failureIn)
                .orElse(Phrase.of("definitions.failure.unknown"));
    }

    private static Node headline(String text) {
        var label = Widgets.wrapped(text, "failure-title");
        ToneStyle.paint(label, Tone.DANGER);
        return label;
    }
}
