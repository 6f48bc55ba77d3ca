package dev.pileus.desktop.join.cloud;

import static dev.pileus.desktop.theme.Widgets.row;

import dev.pileus.desktop.base.Lifetime;
import dev.pileus.desktop.theme.Widgets;
import dev.pileus.desktop.wizards.FactTable;
import dev.pileus.desktop.wizards.Form;
import dev.pileus.model.join.cloud.CloudChoices;
import dev.pileus.model.join.cloud.CloudReview;
import dev.pileus.model.join.cloud.DiskUses;
import dev.pileus.model.text.Messages;
import dev.pileus.model.text.Phrase;
import dev.pileus.model.text.Remark;
import java.util.List;
import java.util.function.UnaryOperator;
import javafx.beans.property.ObjectProperty;
import javafx.scene.Node;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Priority;
import javafx.scene.layout.VBox;

/// The wizard page for storage pools: the local driver, Ceph, and the use of every disk.
final class DisksPage {
    private final ObjectProperty<CloudChoices> choices;
    private final Messages messages;
    private final Lifetime shown;

    DisksPage(ObjectProperty<CloudChoices> choices, Messages messages, Lifetime shown) {
        this.choices = choices;
        this.messages = messages;
        this.shown = shown;
    }

    Node draw() {
        var form = new Form(messages, shown);
        if (choices.get().isAddition()) {
            form.explanation(Phrase.of("cloud.disks.fixed")).facts(facts());
        } else {
            form.add(
                    row(
                            24,
                            settings(190, "cloud.disks.local", localDriver()),
                            settings(560, "cloud.disks.shared", ceph())));
        }
        var members = choices.get().spec().members();
        var servers = new VBox();
        for (var member : members) {
            servers.getChildren()
                    .add(
                            new DiskSection(member.name(), choices, messages, shown)
                                    .draw(members.size() <= Section.MOST_UNFOLDED));
        }
        var obstacles = RowBox.ofRemarks("cloud-obstacles", messages);
        var loopFiles =
                Widgets.link(
                        "cloud-loop-all",
                        messages.text("cloud.disks.loop.all"),
                        () -> change(DiskUses::addMissingLoopFiles));
        shown.follow(
                choices,
                now -> {
                    obstacles.show(now.obstacles().stream().toList());
                    Widgets.show(loopFiles, DiskUses.lacksCephDisks(now));
                });
        return CloudNodes.page(
                form.add(new VBox(servers, loopFiles)).add(obstacles), "cloud-disks");
    }

    private List<FactTable.Fact> facts() {
        var review = new CloudReview(choices.get());
        return List.of(
                new FactTable.Fact("cloud.disks.local", review.localPool()),
                new FactTable.Fact("cloud.disks.shared", review.sharedPools()));
    }

    private Node settings(double width, String key, Node content) {
        var box = new VBox(6, Widgets.label(messages.text(key), "field-title"), content);
        box.setPrefWidth(width);
        HBox.setHgrow(box, Priority.ALWAYS);
        return box;
    }

    private Node localDriver() {
        var now = choices.get();
        var select =
                CloudNodes.select(
                        "cloud-driver",
                        now.spec().localDriver(),
                        now.localDrivers(),
                        driver -> driver.isEmpty() ? messages.text("cloud.none") : driver,
                        driver -> change(before -> before.withLocalDriver(driver)));
        select.setAccessibleText(messages.text("cloud.disks.local"));
        select.setMaxWidth(Double.MAX_VALUE);
        var box = new VBox(6, select);
        var missing = now.missingDrivers();
        if (!missing.isEmpty()) {
            box.getChildren()
                    .add(
                            new Section(
                                    "cloud-drivers-missing",
                                    messages.text("cloud.disks.drivers"),
                                    false,
                                    () -> notes(missing)));
        }
        return box;
    }

    private Node ceph() {
        var obstacles = choices.get().cephObstacle().stream().toList();
        var ceph =
                CloudNodes.tick(
                        "cloud-ceph",
                        messages.text("cloud.disks.ceph"),
                        choices.get().spec().ceph().isPresent(),
                        on -> change(before -> before.withCeph(on)));
        var options = new RowBox<Boolean>(8, _ -> cephOptions());
        shown.follow(
                choices,
                now -> {
                    boolean on = now.spec().ceph().isPresent();
                    ceph.setDisable(!on && !obstacles.isEmpty());
                    options.show(on ? List.of(true) : List.of());
                });
        return new VBox(8, ceph, options, notes(obstacles));
    }

    private Node cephOptions() {
        var settings = choices.get().spec().ceph().orElseThrow();
        var cephfs =
                CloudNodes.tick(
                        "cloud-cephfs",
                        messages.text("cloud.disks.cephfs"),
                        settings.cephfs(),
                        on -> change(before -> before.withCephfs(on)));
        var obstacles = choices.get().cephfsObstacle().stream().toList();
        cephfs.setDisable(!settings.cephfs() && !obstacles.isEmpty());
        var healing =
                CloudNodes.select(
                        "cloud-healing",
                        settings.healAfter(),
                        CloudChoices.HEALING_DELAYS,
                        seconds -> messages.text(CloudReview.healing(seconds)),
                        seconds -> change(before -> before.withHealing(seconds)));
        var title = Widgets.label(messages.text("cloud.disks.healing"), "cell-text");
        title.setLabelFor(healing);
        var remarks =
                obstacles.isEmpty() ? choices.get().cephfsLimit().stream().toList() : obstacles;
        return new VBox(8, cephfs, notes(remarks), row(8, title, healing));
    }

    private Node notes(List<Remark> remarks) {
        var notes = new RowBox<Remark>(4, remark -> CloudNodes.note(messages, remark));
        notes.show(remarks);
        return notes;
    }

    private void change(UnaryOperator<CloudChoices> edit) {
        choices.set(edit.apply(choices.get()));
    }
}
