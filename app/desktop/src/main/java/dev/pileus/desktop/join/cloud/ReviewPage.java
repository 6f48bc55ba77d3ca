package dev.pileus.desktop.join.cloud;

import dev.pileus.desktop.base.Lifetime;
import dev.pileus.desktop.base.Tasks;
import dev.pileus.desktop.theme.FileDialogs;
import dev.pileus.desktop.theme.Widgets;
import dev.pileus.desktop.wizards.FactTable;
import dev.pileus.desktop.wizards.Form;
import dev.pileus.model.join.cloud.CloudReview;
import dev.pileus.model.join.cloud.NoticeTexts;
import dev.pileus.model.text.Messages;
import dev.pileus.model.text.Phrase;
import dev.pileus.model.text.Remark;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import javafx.beans.property.BooleanProperty;
import javafx.geometry.Pos;
import javafx.scene.Node;
import javafx.scene.layout.VBox;

/// The wizard page that summarizes the cluster to be built, and asks for consent to erase disks.
final class ReviewPage {
    /// The maximum height in pixels of the list of disks to erase; a longer list scrolls, so that
    /// the confirmation check box stays visible.
    private static final double LIST_HEIGHT = 190;

    private final CloudReview review;
    private final Tasks tasks;
    private final Messages messages;
    private final Lifetime shown;

    ReviewPage(CloudReview review, Tasks tasks, Messages messages, Lifetime shown) {
        this.review = review;
        this.tasks = tasks;
        this.messages = messages;
        this.shown = shown;
    }

    /// Builds the review page: members, pools, network, disks to erase and build steps.
    ///
    /// @param confirmed whether the user agrees that the listed disks are erased
    Node draw(BooleanProperty confirmed) {
        var remarks = RowBox.ofRemarks("cloud-remarks", messages);
        remarks.show(review.remarks());
        var steps = review.steps();
        var plan =
                new Section(
                        "cloud-steps",
                        messages.text("cloud.review.steps", steps.size()),
                        false,
                        () ->
                                Widgets.paragraph(
                                        messages.text(new Phrase.Joined("\n", steps)),
                                        "section-content"));
        var form =
                new Form(messages, shown)
                        .facts(
                                List.of(
                                        new FactTable.Fact(
                                                "cloud.review.members", review.members()),
                                        new FactTable.Fact("cloud.disks.local", review.localPool()),
                                        new FactTable.Fact(
                                                "cloud.disks.shared", review.sharedPools()),
                                        new FactTable.Fact("cloud.step.network", review.network())))
                        .add(remarks)
                        .add(erasures(confirmed))
                        .add(new VBox(plan, answers()));
        return CloudNodes.page(form, "cloud-review");
    }

    private Node erasures(BooleanProperty confirmed) {
        var lines = review.erasures();
        if (lines.isEmpty()) {
            return Widgets.paragraph(messages.text("cloud.review.nothingErased"), "quiet-text");
        }
        var list = new VBox(3);
        list.setId("cloud-erasures");
        for (var line : lines) {
            var content = CloudNodes.note(messages, line.content());
            list.getChildren()
                    .add(
                            Widgets.row(
                                    0,
                                    CloudNodes.column(
                                            130, Widgets.paragraph(line.server(), "server-name")),
                                    CloudNodes.column(140, Widgets.paragraph(line.path(), "mono")),
                                    CloudNodes.column(
                                            240,
                                            Widgets.paragraph(
                                                    messages.text(line.description()),
                                                    "cell-text")),
                                    CloudNodes.column(320, content)));
        }
        var tick =
                CloudNodes.tick(
                        "cloud-confirm",
                        messages.text("cloud.review.confirm", lines.size()),
                        confirmed.get(),
                        confirmed::set);
        tick.getStyleClass().add("erase");
        var scroll = CloudNodes.scrolling(list, LIST_HEIGHT);
        scroll.setFocusTraversable(true);
        var box =
                new VBox(
                        8,
                        Widgets.label(
                                messages.text("cloud.review.erased", lines.size()), "field-title"),
                        scroll,
                        tick);
        box.getStyleClass().add("erasures");
        return box;
    }

    private Node answers() {
        var outcome = new RowBox<Remark>(0, remark -> CloudNodes.note(messages, remark));
        outcome.setAlignment(Pos.CENTER_LEFT);
        var save =
                Widgets.link(
                        "cloud-save",
                        messages.text("cloud.review.save"),
                        () -> {
                            var chooser =
                                    FileDialogs.suggesting(
                                            messages.text("cloud.review.save"),
                                            "pileus-cloud.yaml");
                            Optional.ofNullable(
                                            chooser.showSaveDialog(outcome.getScene().getWindow()))
                                    .ifPresent(file -> save(file.toPath(), outcome));
                        });
        return Widgets.row(8, save, outcome);
    }

    private void save(Path file, RowBox<Remark> outcome) {
        tasks.start(
                "save answers",
                shown,
                () -> review.saveAnswers(file),
                saved -> outcome.show(List.of(saved)),
                failed ->
                        outcome.show(
                                List.of(Remark.danger("wizard.unsaved", NoticeTexts.of(failed)))));
    }
}
