package dev.pileus.desktop.join;

import dev.pileus.api.ClusterMember;
import dev.pileus.desktop.base.Lifetime;
import dev.pileus.desktop.join.InvitationProgress.Life;
import dev.pileus.desktop.join.JoinInputs.Way;
import dev.pileus.desktop.theme.Widgets;
import dev.pileus.desktop.wizards.CheckList;
import dev.pileus.desktop.wizards.CheckList.Check;
import dev.pileus.desktop.wizards.CheckList.Mark;
import dev.pileus.desktop.wizards.CopyBox;
import dev.pileus.desktop.wizards.Form;
import dev.pileus.desktop.wizards.Form.Choice;
import dev.pileus.desktop.wizards.Note;
import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.cluster.MemberImage;
import dev.pileus.model.forecast.Quorum;
import dev.pileus.model.forecast.status.QuorumTexts;
import dev.pileus.model.join.token.JoinStep;
import dev.pileus.model.join.token.RemoteJoin;
import dev.pileus.model.members.tokens.JoinPlacement;
import dev.pileus.model.text.Messages;
import dev.pileus.model.text.Phrase;
import dev.pileus.model.text.Tone;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import javafx.beans.property.BooleanProperty;
import javafx.collections.FXCollections;
import javafx.scene.Node;

/// Draws the pages of the wizard that adds a member.
final class JoinPages {
    private static final int SHOWN_OF_TOKEN = 28;

    private final JoinWorkflow workflow;
    private final Messages messages;
    private final Lifetime lifetime;

    JoinPages(JoinWorkflow workflow, Messages messages, Lifetime lifetime) {
        this.workflow = workflow;
        this.messages = messages;
        this.lifetime = lifetime;
    }

    Node open(JoinPage page) {
        return switch (page) {
            case JoinPage.Member() -> member();
            case JoinPage.Settings() -> JoinSettingsPage.of(workflow, form());
            case JoinPage.Join join -> join(join);
        };
    }

    private Form form() {
        return new Form(messages, lifetime);
    }

    private Node member() {
        var form = form();
        var inputs = workflow.inputs;
        if (inputs.way.get() != Way.SANDBOX) {
            form.verdict(
                    Tone.CAUTION, Phrase.of("join.unchecked"), Phrase.of("join.unchecked.detail"));
        }
        addName(form, inputs, workflow::nameFault, this::nameNote);
        return addPlacement(form, inputs, workflow.cluster().getValue())
                .note(this::storageNote, inputs.name)
                .node();
    }

    /// Adds the field for the member's name, with its fault or else a hint.
    static void addName(
            Form form, JoinInputs inputs, Supplier<Optional<Phrase>> fault, Supplier<Note> hint) {
        form.section(Phrase.of("join.name"))
                .text("join-name", inputs.name, Phrase.of("join.name.prompt"))
                .note(
                        () -> fault.get().map(text -> new Note(Tone.DANGER, text)).orElseGet(hint),
                        inputs.name);
    }

    /// Adds the fields for the member's failure domain and groups.
    static Form addPlacement(Form form, JoinInputs inputs, ClusterImage image) {
        return form.section(Phrase.of("members.field.domain"))
                .suggesting(
                        "join-domain",
                        inputs.domain,
                        FXCollections.observableArrayList(image.failureDomains()))
                .note(Phrase.of("join.domain.note"))
                .section(Phrase.of("members.field.groups"))
                .ticks("join-group", inputs.groups)
                .note(
                        () ->
                                inputs.chosenGroups().isEmpty()
                                        ? Note.danger("members.field.groups.none")
                                        : Note.NONE,
                        inputs.groups.values().toArray(BooleanProperty[]::new));
    }

    private Note storageNote() {
        var name = workflow.inputs.server();
        var key = JoinPlacement.key(name.isEmpty() ? "NAME" : name);
        return Note.neutral("join.stored", key);
    }

    private Note nameNote() {
        return workflow.isExpected()
                ? Note.caution("join.name.expected", workflow.inputs.name.get().strip())
                : Note.neutral("join.name.note");
    }

    private Node join(JoinPage.Join page) {
        var cluster = workflow.cluster();
        return form().id("join-page")
                .changing("join-state", () -> Optional.of(state(page)), cluster)
                .changing(
                        "join-ways",
                        () ->
                                workflow.life.get() == Life.OPEN
                                        ? Optional.of(ways(page))
                                        : Optional.empty(),
                        workflow.life)
                .changing(
                        "join-steps",
                        () ->
                                workflow.life.get() == Life.OVER
                                        ? Optional.empty()
                                        : Optional.of(steps(page)),
                        cluster,
                        workflow.state())
                .changing("join-quorum", () -> Optional.of(quorum(page)), cluster)
                .node();
    }

    private Node ways(JoinPage.Join page) {
        var ways =
                new ArrayList<>(
                        List.of(
                                way(Way.ANSWER, warned(answer(page))),
                                way(Way.PRESEED, warned(preseed(page)))));
        if (workflow.isSandbox()) {
            ways.add(way(Way.SANDBOX, form().note(Phrase.of("join.sandbox.note"))));
        }
        return form().choice(workflow.inputs.way, ways).node();
    }

    private static Choice<Way> way(Way way, Form content) {
        var word = way.name().toLowerCase(Locale.ROOT);
        return new Choice<>(way, "join-way-" + word, Phrase.of("join.way." + word), content);
    }

    private Node state(JoinPage.Join page) {
        var placement = page.invitation().placement();
        return switch (workflow.life.get()) {
            case ARRIVED -> heading("join.arrived", "join.arrived.hint", placement.name());
            case OVER -> heading("join.revoked", "join.revoked.hint", placement.name());
            case OPEN ->
                    page.progress().hasReached(JoinStep.TRUSTED, workflow.cluster().getValue())
                            ? heading("join.begun", "join.begun.hint", placement.name())
                            : heading(
                                    "join.until",
                                    "join.hint",
                                    placement.name(),
                                    placement.expiresAt(),
                                    Duration.between(
                                            messages.moments().now(), placement.expiresAt()));
        };
    }

    private Node heading(String headline, String hint, Object... arguments) {
        return form().heading(Phrase.of(headline, arguments), Phrase.of(hint)).node();
    }

    private Form answer(JoinPage.Join page) {
        var instructions = workflow.instructions(page);
        var lines = new ArrayList<String>();
        lines.add("sudo " + instructions.command());
        var token = instructions.token();
        lines.add(
                messages.text(
                        "join.answer.token",
                        token.substring(0, Math.min(SHOWN_OF_TOKEN, token.length())) + "…"));
        lines.addAll(instructions.answers());
        return form().add(
                        CopyBox.of(
                                messages,
                                String.join("\n", lines),
                                Phrase.of("join.copyToken"),
                                token));
    }

    private Form preseed(JoinPage.Join page) {
        return form().section(Phrase.of("join.address"))
                .code("join-address", workflow.inputs.address, Phrase.of("join.address.prompt"))
                .changing(
                        "join-preseed",
                        () -> {
                            var address = workflow.inputs.address.get().strip();
                            if (!RemoteJoin.isAddress(address)) {
                                return Optional.of(
                                        form().note(Phrase.of("join.preseed.address")).node());
                            }
                            var yaml = workflow.instructions(page).preseed(address);
                            var shown =
                                    yaml.replaceAll(
                                            "(cluster_token: .{" + SHOWN_OF_TOKEN + "}).*", "$1…");
                            return Optional.of(
                                    CopyBox.savable(messages, shown, yaml, "preseed.yaml"));
                        },
                        workflow.inputs.address)
                .note(Phrase.of("join.preseed.note", workflow.instructions(page).command()));
    }

    private static Form warned(Form instructions) {
        return instructions.note(() -> Note.caution("join.unchecked.brief"));
    }

    private Node steps(JoinPage.Join page) {
        var reached = page.progress().reached(workflow.cluster().getValue());
        var now =
                workflow.state().get().error().filter(JoinErrors::isOfJoin).isPresent()
                        ? Mark.FAILED
                        : page.progress().isStuck(workflow.cluster().getValue())
                                ? Mark.DOUBTFUL
                                : Mark.RUNNING;
        var checks = new ArrayList<Check>();
        boolean before = true;
        for (var step : JoinStep.values()) {
            boolean done = reached.containsKey(step);
            var mark = done ? Mark.DONE : before ? now : Mark.OPEN;
            before = done;
            checks.add(new Check(mark, text(step, page), detail(step, page)));
        }
        return form().section(Phrase.of("join.happens")).add(CheckList.of(messages, checks)).node();
    }

    private static Phrase text(JoinStep step, JoinPage.Join page) {
        var placement = page.invitation().placement();
        return Phrase.of(
                "join.does." + step.name().toLowerCase(Locale.ROOT),
                placement.name(),
                placement.failureDomain(),
                String.join(", ", placement.groups()));
    }

    private Phrase detail(JoinStep step, JoinPage.Join page) {
        var at = page.progress().reached(workflow.cluster().getValue()).get(step);
        var image = workflow.cluster().getValue();
        if (at == null
                && step == JoinStep.ACCEPTED
                && page.progress().isStuck(workflow.cluster().getValue())) {
            return Phrase.of("join.stuck");
        }
        if (at == null) {
            return step == JoinStep.BALANCED
                    ? Phrase.of(
                            "join.role.expected."
                                    + expectedRole(
                                            image,
                                            others(page),
                                            page.invitation().placement().failureDomain()))
                    : Phrase.verbatim("");
        }
        return switch (step) {
            case ACCEPTED ->
                    Phrase.verbatim(
                            image.server().product().title()
                                    + " "
                                    + image.server().environment().serverVersion());
            case BALANCED ->
                    image.member(page.invitation().placement().name())
                            .map(member -> Phrase.of("join.role." + role(member.member())))
                            .orElse(Phrase.verbatim(""));
            case ONLINE ->
                    image.member(page.invitation().placement().name())
                            .map(member ->
                                    Phrase.verbatim(
                                            member.member().url()
                                                    + " · "
                                                    + messages.moments().secondOf(at)))
                            .orElse(Phrase.verbatim(""));
            case INVITED, TRUSTED, DESCRIBED -> Phrase.verbatim(messages.moments().secondOf(at));
        };
    }

    private static String role(ClusterMember member) {
        return member.isVoter() ? "voter" : member.isStandby() ? "standby" : "spare";
    }

    /// Predicts the database role of the new member.
    ///
    /// @param others the number of other members that are not offline
    private static String expectedRole(ClusterImage image, int others, String domain) {
        if (Quorum.balanced(image, others + 1).voters() > Quorum.balanced(image, others).voters()
                || spreadsVotes(image, domain)) {
            return "voter";
        }
        return others < Quorum.balanced(image, others + 1).voters() + JoinStep.maxStandby(image)
                ? "standby"
                : "spare";
    }

    /// Returns whether the Pileus engine would move a vote to this failure domain, which it does if
    /// the domain has no voter and another has several.
    private static boolean spreadsVotes(ClusterImage image, String domain) {
        var voting =
                image.members().stream()
                        .map(MemberImage::member)
                        .filter(ClusterMember::isVoter)
                        .map(ClusterMember::failureDomain)
                        .toList();
        return image.capabilities().cluster().spreadsVotersOnJoin()
                && !voting.contains(domain)
                && Set.copyOf(voting).size() < voting.size();
    }

    /// Counts the members that are not offline, excluding the new one.
    private int others(JoinPage.Join page) {
        var placement = page.invitation().placement();
        return (int)
                workflow.cluster().getValue().members().stream()
                        .filter(one -> !one.name().equals(placement.name()))
                        .filter(one -> !one.isSilent())
                        .count();
    }

    /// Draws the effect of the new member on the database quorum.
    private Node quorum(JoinPage.Join page) {
        var image = workflow.cluster().getValue();
        int others = others(page);
        boolean arrived = workflow.life.get() == Life.ARRIVED;
        var before = arrived ? Quorum.of(image) : Quorum.balanced(image, others);
        var after = arrived ? before : Quorum.balanced(image, others + 1);
        int most = Quorum.maxVoters(image);
        boolean couldMore = others + 1 >= most + 2;

        var form =
                form().verdict(
                                Tone.ACCENT,
                                QuorumTexts.change(before, after).headline(),
                                couldMore
                                        ? Phrase.of("join.moreVoters", most + 2, (most + 1) / 2)
                                        : Phrase.verbatim(""));
        // Offers the link to the voter settings only after the server has joined: following it
        // closes the wizard, which would interrupt a join in progress.
        if (couldMore && arrived) {
            var settings =
                    Widgets.button(
                            "join-more-voters",
                            messages.text("join.moreVoters.open"),
                            () -> workflow.showDatabaseSettings());
            settings.getStyleClass().add("link");
            form.add(settings);
        }
        return form.node();
    }
}
