package dev.pileus.desktop.inspector;

import dev.pileus.api.MemberStatus;
import dev.pileus.desktop.actions.Action;
import dev.pileus.desktop.actions.Actions;
import dev.pileus.desktop.base.LatestTask;
import dev.pileus.desktop.base.Lifetime;
import dev.pileus.desktop.base.Tasks;
import dev.pileus.desktop.cluster.ClusterStatus;
import dev.pileus.desktop.content.Fact;
import dev.pileus.desktop.theme.ToneStyle;
import dev.pileus.desktop.theme.Widgets;
import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.cluster.Entity;
import dev.pileus.model.cluster.MemberImage;
import dev.pileus.model.cluster.MemberImage.MemberLoad;
import dev.pileus.model.cluster.state.MemberOperations;
import dev.pileus.model.cluster.state.OwnWork;
import dev.pileus.model.forecast.FailureImpact;
import dev.pileus.model.forecast.status.MemberStanding;
import dev.pileus.model.forecast.status.RoleTexts;
import dev.pileus.model.forecast.status.States;
import dev.pileus.model.forecast.status.WhatIf;
import dev.pileus.model.health.PlacedFindings;
import dev.pileus.model.health.PlacedFindings.Placed;
import dev.pileus.model.members.Replacements;
import dev.pileus.model.text.Messages;
import dev.pileus.model.text.Phrase;
import dev.pileus.model.text.Tone;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javafx.fxml.FXML;
import javafx.scene.control.Label;
import javafx.scene.control.MenuButton;
import javafx.scene.control.ProgressBar;
import javafx.scene.layout.Pane;
import javafx.scene.layout.Region;
import javafx.scene.layout.VBox;

/// Controls the inspector page of a member: its status, properties, load, and whether it is safe to
/// reboot.
final class MemberController {
    private static final Duration NEARLY_AN_HOUR = Duration.ofMinutes(58);

    private final Messages messages;
    private final Actions actions;
    private final LatestTask<ClusterImage, VerdictPane.Verdict> verdicts;

    @FXML private Region dot;
    @FXML private Label name;
    @FXML private MenuButton more;
    @FXML private Label status;
    @FXML private VBox silence;
    @FXML private Label silenceTitle;
    @FXML private Label silenceDetail;
    @FXML private VBox facts;
    @FXML private VBox load;
    @FXML private Label loadTitle;
    @FXML private Label loadNow;
    @FXML private ProgressBar loadBar;
    @FXML private Pane chart;
    @FXML private VBox reboot;
    @FXML private Label rebootAnswer;
    @FXML private Label rebootGrounds;
    @FXML private VBox rebootRows;
    @FXML private VBox failure;
    @FXML private Label failureVerdict;
    @FXML private Label failureText;
    @FXML private Pane buttons;
    @FXML private Label note;

    private Facts lines;
    private VerdictPane services;
    private LoadChart curve;
    private ActionButtons offers;
    private boolean busy;
    private boolean saysYes;

    MemberController(
            String member, Messages messages, Actions actions, Tasks tasks, Lifetime lifetime) {
        this.messages = messages;
        this.actions = actions;
        this.verdicts =
                new LatestTask<>(
                        tasks,
                        "foresee reboot",
                        lifetime,
                        image -> VerdictPane.Verdict.of(image, member, messages),
                        this::show,
                        this::cannotTell);
    }

    @FXML
    void initialize() {
        lines = new Facts(facts, messages);
        curve = new LoadChart(chart, loadBar, messages);
        offers = new ActionButtons(actions, messages, buttons, more, note);
        services = new VerdictPane(rebootRows, messages, actions);
        reboot.setVisible(false);
        silence.getChildren()
                .add(
                        Widgets.button(
                                "inspector-why",
                                messages.text("outage.why"),
                                () ->
                                        actions.run(
                                                ClusterStatus.DIAGNOSE_MEMBER,
                                                new Entity.Member(name.getText()))));
    }

    void show(MemberImage member, ClusterImage image) {
        var work = OwnWork.of(image);
        var standing = MemberStanding.of(member, work);
        ToneStyle.paint(
                dot,
                PlacedFindings.in(image)
                        .worst(member.name(), standing)
                        .map(Placed::tone)
                        .orElse(standing.tone()));
        name.setText(member.name());
        status.setText(statusLine(member, standing));
        showSilence(member, work);
        lines.show(facts(member, image));
        boolean answers = !member.isSilent();
        Widgets.show(load, answers && !member.loadHistory().isEmpty());
        showLoad(member);
        Widgets.show(failure, !member.reachability().hasFailed());
        showFailure(member, image);
        // Replace takes the place of Edit, so that Remove keeps its button.
        offers.keepInMenu(action ->
                action.section() == Action.Section.MORE
                        || (Replacements.isOffered(image, member.name())
                                && action.id().equals("member.edit")));
        offers.offer(new Entity.Member(member.name()));
        busy = !MemberOperations.unfinished(image, member.name()).isEmpty();
        withdrawOutdatedYes();
        verdicts.take(image);
    }

    /// Hides a yes from before the member's work began, since the next verdict takes time.
    private void withdrawOutdatedYes() {
        if (busy && saysYes) {
            reboot.setVisible(false);
            services.clear();
        }
    }

    /// Shows the impact of the member's failure, one effect per line, and the effect of losing its
    /// failure domain unless that holds only this member or the whole cluster.
    private void showFailure(MemberImage member, ClusterImage image) {
        var alone = FailureImpact.of(image, Set.of(member.name()));
        var words = WhatIf.of(image, Set.of(member.name()), alone);
        var lines = new ArrayList<>(words.lines());
        failureVerdict.setText(messages.text(lines.removeFirst()));
        ToneStyle.paint(failureVerdict, words.tone());
        var domain = member.member().failureDomain();
        var neighbours =
                image.members().stream()
                        .filter(one -> one.member().failureDomain().equals(domain))
                        .map(MemberImage::name)
                        .toList();
        if (neighbours.size() > 1 && neighbours.size() < image.members().size()) {
            lines.add(
                    Phrase.of(
                            "inspector.fails.domain",
                            domain,
                            WhatIf.of(image, neighbours, FailureImpact.of(image, neighbours))
                                    .lines()
                                    .getFirst()));
        }
        failureText.setText(
                lines.stream()
                        .map(line -> "• " + messages.text(line))
                        .collect(Collectors.joining("\n")));
    }

    private void showLoad(MemberImage member) {
        var history = member.loadHistory();
        var now = messages.moments().now();
        curve.show(history, member.load(), now);
        if (!history.isEmpty()) {
            var since = history.getFirst().at();
            boolean whole = !since.isAfter(now.minus(NEARLY_AN_HOUR));
            loadTitle.setText(
                    whole
                            ? messages.text("inspector.load")
                            : messages.text(Phrase.of("inspector.load.since", since)));
        }
        loadNow.setText(
                member.load()
                        .filter(known -> known.load().isPresent())
                        .map(known ->
                                messages.text(
                                        "figures.load.of",
                                        known.load().getAsDouble(),
                                        known.processors()))
                        .orElse(""));
    }

    private String statusLine(MemberImage member, MemberStanding standing) {
        var uptime =
                member.load()
                        .flatMap(MemberLoad::uptime)
                        .map(up -> messages.text("inspector.up", messages.moments().duration(up)));
        // The server calls every member that answers its heartbeats "Fully operational".
        boolean hasRemark = member.answers() && member.condition() != MemberStatus.ONLINE;
        return Stream.of(
                        messages.text(standing.name()),
                        hasRemark ? remark(member) : "",
                        uptime.orElse(""))
                .filter(part -> !part.isBlank())
                .collect(Collectors.joining(" · "));
    }

    private void showSilence(MemberImage member, OwnWork work) {
        var sentence = States.silence(member).filter(_ -> !work.expectsOutage(member.name()));
        Widgets.show(silence, sentence.isPresent());
        silenceTitle.setText(sentence.map(messages::text).orElse(""));
        var remark = member.condition() == MemberStatus.ONLINE ? "" : remark(member);
        silenceDetail.setText(remark);
        Widgets.show(silenceDetail, !remark.isEmpty());
    }

    private String remark(MemberImage member) {
        return messages.text(States.remark(OwnWork.statusMessage(member)));
    }

    private static List<Fact> facts(MemberImage image, ClusterImage cluster) {
        var member = image.member();
        return List.of(
                new Fact(
                        "inspector.work",
                        OwnWork.of(cluster).attribution(image).orElse(Phrase.verbatim(""))),
                Fact.of("inspector.address", member.url()),
                new Fact("inspector.roles", RoleTexts.of(member.roles())),
                Fact.of("inspector.domain", member.failureDomain()),
                Fact.of("inspector.groups", String.join(", ", member.groups())),
                Fact.of("inspector.architecture", member.architecture()),
                Fact.of("inspector.scheduler", member.scheduler()),
                Fact.of("inspector.description", member.description()));
    }

    private void show(VerdictPane.Verdict verdict) {
        var headline = verdict.briefing().head();
        reboot.setVisible(true);
        ToneStyle.paint(reboot, headline.tone());
        rebootAnswer.setText(messages.text(headline.headline()));
        services.show(verdict);
        var grounds = messages.text(headline.detail());
        rebootGrounds.setText(grounds);
        Widgets.show(rebootGrounds, !grounds.isBlank());
        saysYes = verdict.isYes();
        withdrawOutdatedYes();
    }

    private void cannotTell(Throwable failure) {
        saysYes = false;
        reboot.setVisible(true);
        ToneStyle.paint(reboot, Tone.NEUTRAL);
        rebootAnswer.setText(messages.text("inspector.reboot.unknown"));
        Widgets.show(rebootGrounds, false);
        services.clear();
    }
}
