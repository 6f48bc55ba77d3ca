package dev.pileus.desktop.repair;

import dev.pileus.api.Product;
import dev.pileus.desktop.base.Lifetime;
import dev.pileus.desktop.change.BriefingPane;
import dev.pileus.desktop.repair.MemberAccess.Way;
import dev.pileus.desktop.repair.RepairWorkflow.Page;
import dev.pileus.desktop.theme.Widgets;
import dev.pileus.desktop.wizards.Form;
import dev.pileus.desktop.wizards.Form.Choice;
import dev.pileus.desktop.wizards.Form.Option;
import dev.pileus.model.change.Affected;
import dev.pileus.model.change.briefing.Briefing;
import dev.pileus.model.repair.database.DatabaseRepair;
import dev.pileus.model.repair.database.Diagnosis;
import dev.pileus.model.repair.database.Diagnosis.Finding;
import dev.pileus.model.repair.database.Inspection;
import dev.pileus.model.repair.database.ManualCommands;
import dev.pileus.model.repair.database.ManualCommands.Procedure;
import dev.pileus.model.repair.database.Recipe;
import dev.pileus.model.repair.database.SurvivorAdvice;
import dev.pileus.model.text.Messages;
import dev.pileus.model.text.Phrase;
import dev.pileus.model.text.Remark;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;
import javafx.beans.property.SimpleBooleanProperty;
import javafx.beans.property.SimpleObjectProperty;
import javafx.beans.property.StringProperty;
import javafx.collections.FXCollections;
import javafx.scene.Node;
import javafx.scene.layout.VBox;

/// Draws the pages of the wizard that repairs the database.
final class RepairPages {
    private final RepairWorkflow workflow;
    private final Messages messages;
    private final Lifetime lifetime;

    RepairPages(RepairWorkflow workflow, Messages messages, Lifetime lifetime) {
        this.workflow = workflow;
        this.messages = messages;
        this.lifetime = lifetime;
    }

    Node open(Page page) {
        return switch (page) {
            case Page.FindOut() -> findOut();
            case Page.Choose(var inspected) -> choose(inspected);
            case Page.Move(var inspected) -> move(inspected);
            case Page.ByHand() -> byHand();
        };
    }

    private Form form() {
        return new Form(messages, lifetime);
    }

    /// Adds content that is drawn again only when its part of the diagnosis changes, so that a
    /// refresh does not take the focus from the user.
    private <T> Form showing(
            Form form, String id, Function<Diagnosis, T> part, Function<T, Optional<Node>> draw) {
        var shown = new SimpleObjectProperty<>(part.apply(workflow.diagnosis.get()));
        lifetime.follow(
                workflow.diagnosis,
                diagnosis -> {
                    var now = part.apply(diagnosis);
                    if (!now.equals(shown.get())) {
                        shown.set(now);
                    }
                });
        return form.changing(id, () -> draw.apply(shown.get()), shown);
    }

    private Form verdict() {
        var form =
                showing(
                        form(),
                        "repair-verdict",
                        Diagnosis::verdict,
                        said -> Optional.of(remark(said)));
        Node link =
                Widgets.link(
                        "repair-diagnose", messages.text("outage.diagnose"), workflow.diagnose);
        return showing(
                form,
                "repair-causes",
                Diagnosis::finding,
                finding -> Optional.of(link).filter(_ -> finding == Finding.LOST));
    }

    private Node remark(Remark remark) {
        return form().verdict(remark.tone(), remark.headline(), remark.detail()).node();
    }

    private Optional<Node> remarks(List<Remark> remarks) {
        var form = form();
        remarks.forEach(said -> form.verdict(said.tone(), said.headline(), said.detail()));
        return remarks.isEmpty() ? Optional.empty() : Optional.of(form.node());
    }

    private Form withMembers(Form form) {
        return form.changing(
                "repair-members",
                () ->
                        Optional.of(workflow.diagnosis.get())
                                .filter(found -> !found.members().isEmpty())
                                .map(found -> new DatabaseFindings(found, messages).table()),
                workflow.diagnosis);
    }

    private Node findOut() {
        return withMembers(verdict())
                .changing("repair-product-choice", this::product)
                .changing("repair-member-choice", this::member, workflow.names)
                .section(Phrase.of("repair.reach"))
                .choice(
                        workflow.access.way,
                        List.of(
                                way(Way.HERE, "here", commands(form())),
                                way(
                                        Way.SSH,
                                        "ssh",
                                        commands(
                                                form().section(Phrase.of("repair.host"))
                                                        .suggesting(
                                                                "repair-host",
                                                                workflow.access.host,
                                                                FXCollections.observableArrayList(
                                                                        workflow.access.hosts()))
                                                        .note(Phrase.of("repair.host.note")))),
                                way(
                                        Way.BY_HAND,
                                        "byHand",
                                        form().explanation(Phrase.of("repair.byHand.hint")))))
                .node();
    }

    private Optional<Node> member() {
        return Optional.of(workflow.names.get())
                .filter(names -> !names.isEmpty())
                .map(names ->
                        form().section(Phrase.of("repair.which"))
                                .select(
                                        "repair-member",
                                        workflow.access.member,
                                        Stream.concat(Stream.of(""), names.stream()).toList(),
                                        Phrase.of("repair.which.detect"))
                                .node());
    }

    private Optional<Node> product() {
        return workflow.access.isProductUnknown()
                ? Optional.of(
                        form().section(Phrase.of("repair.product"))
                                .select(
                                        "repair-product",
                                        workflow.access.product,
                                        MemberAccess.PRODUCTS.stream().map(Product::title).toList())
                                .node())
                : Optional.empty();
    }

    private static Choice<Way> way(Way way, String word, Form content) {
        return new Choice<>(way, "repair-way-" + word, Phrase.of("repair.way." + word), content);
    }

    /// Adds the fields for the state directory and commands, for installations that differ from the
    /// usual packages.
    private Form commands(Form form) {
        form.changing(
                "repair-placeholder",
                () ->
                        workflow.access.needsMember()
                                ? Optional.of(form().note(Phrase.of("repair.placeholder")).node())
                                : Optional.empty(),
                workflow.access.way,
                workflow.access.host,
                workflow.access.directory);
        field(form, "directory", workflow.access.directory);
        form.tick("repair-save", Phrase.of("repair.save"), workflow.access.saving);
        var fields = form();
        field(fields, "admin", workflow.access.admin);
        field(fields, "stop", workflow.access.stop);
        field(fields, "start", workflow.access.start);
        lifetime.follow(workflow.showsCommands, shown -> Widgets.show(fields.node(), shown));
        return form.tick(
                        "repair-show-commands",
                        Phrase.of("repair.showCommands"),
                        workflow.showsCommands)
                .block(fields.node());
    }

    private static void field(Form form, String name, StringProperty value) {
        form.section(Phrase.of("repair.field." + name))
                .code("repair-" + name, value, Phrase.verbatim(""));
    }

    /// Draws the losses before the choice, and the evidence after it, where it may need scrolling.
    private Node choose(Inspection inspected) {
        var form =
                showing(
                        verdict(),
                        "repair-losses",
                        this::losses,
                        losses -> price(inspected, losses));
        showing(
                form.section(Phrase.of("repair.recipes", inspected.member())),
                "repair-recipes",
                Diagnosis::recipes,
                recipes -> Optional.of(form().options(workflow.recipe, options(recipes)).node()));
        showing(
                form,
                "repair-advice",
                found ->
                        Optional.of(found)
                                .filter(_ -> found.finding() == Finding.LOST)
                                .map(SurvivorAdvice::of),
                advice -> advice.map(given -> remark(given.remark(inspected.member()))));
        showing(form, "repair-unreached", Diagnosis::failedInspections, this::remarks);
        return withMembers(form).node();
    }

    /// Returns what a recovery would lose; nothing unless one is offered.
    private List<Remark> losses(Diagnosis found) {
        if (found.recipes().stream().noneMatch(Recipe.Recover.class::isInstance)) {
            return List.of();
        }
        var effects = new DatabaseRepair(found, workflow.copy()).effects(found.image());
        var losses =
                effects.stream()
                        .filter(effect -> effect.kind().isLasting())
                        .filter(effect -> !effect.subject().equals(Affected.DATABASE))
                        .toList();
        return Briefing.of(losses, List.of(), messages).linesBelow().stream()
                .map(Briefing.Line::remark)
                .toList();
    }

    private Optional<Node> price(Inspection survivor, List<Remark> losses) {
        var place = new VBox();
        var head = Remark.danger("repair.price", survivor.member());
        new BriefingPane(place, messages, new SimpleBooleanProperty(), _ -> List.of())
                .show(
                        Briefing.under(
                                head, losses.stream().map(Briefing.Line::of).toList(), List.of()));
        return losses.isEmpty() ? Optional.empty() : Optional.of(place);
    }

    private static List<Option<Recipe>> options(List<Recipe> recipes) {
        return recipes.stream()
                .map(one -> new Option<>(one, "repair-" + one.id(), one.title(), one.hint()))
                .toList();
    }

    private Node move(Inspection inspected) {
        var form =
                form().heading(
                                Phrase.of("repair.recipe.move"),
                                Phrase.of("repair.move.explanation"));
        workflow.addresses.forEach((name, address) ->
                form.section(Phrase.verbatim(name))
                        .code("repair-address-" + name, address, Phrase.verbatim("")));
        return form.changing("repair-move-commands", () -> afterMove(inspected), workflow.moved)
                .node();
    }

    /// Draws the error in the new member addresses or, if they are valid and SSH is not used, the
    /// commands that set them.
    private Optional<Node> afterMove(Inspection inspected) {
        var wanted = workflow.wanted(inspected);
        var problem = wanted.problem();
        if (problem.isPresent()) {
            return Optional.of(form().explanation(problem.get()).node());
        }
        return workflow.access.way.get() == Way.SSH
                ? Optional.empty()
                : Optional.of(procedures(List.of(manual().addressChange(wanted))));
    }

    private Node byHand() {
        return showing(
                        verdict(),
                        "repair-commands",
                        manual()::offered,
                        offered -> Optional.of(procedures(offered)))
                .node();
    }

    private ManualCommands manual() {
        return new ManualCommands(workflow.access.commands(), workflow.copy());
    }

    private Node procedures(List<Procedure> procedures) {
        var form = form();
        for (var procedure : procedures) {
            form.heading(procedure.title(), procedure.explanation());
            procedure
                    .cautions()
                    .forEach(said -> form.verdict(said.tone(), said.headline(), said.detail()));
            for (var step : procedure.steps()) {
                if (step.commands().isEmpty()) {
                    form.explanation(step.text());
                } else {
                    form.section(step.text());
                    step.commands().forEach(form::command);
                }
            }
        }
        return form.node();
    }
}
