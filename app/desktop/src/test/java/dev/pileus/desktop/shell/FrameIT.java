package dev.pileus.desktop.shell;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import dev.pileus.desktop.Desktop;
import dev.pileus.desktop.SampleActions;
import dev.pileus.desktop.SampleCluster;
import dev.pileus.desktop.SampleConsole;
import dev.pileus.desktop.actions.Action;
import dev.pileus.desktop.actions.ActionMenu;
import dev.pileus.desktop.actions.Actions;
import dev.pileus.desktop.base.FxThread;
import dev.pileus.desktop.base.Lifetime;
import dev.pileus.desktop.search.Search.SearchHit;
import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.cluster.Entity;
import dev.pileus.model.cluster.MemberImage;
import dev.pileus.model.cluster.MemberImage.MemberLoad;
import dev.pileus.model.cluster.Reachability;
import dev.pileus.model.cluster.UnreadPart;
import dev.pileus.model.forecast.status.MobilityTexts;
import dev.pileus.model.text.Phrase;
import dev.pileus.testkit.Slow;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.Set;
import javafx.scene.control.Button;
import javafx.scene.control.Labeled;
import javafx.scene.control.Menu;
import javafx.scene.control.MenuItem;
import javafx.scene.control.SeparatorMenuItem;
import javafx.scene.input.KeyCode;
import javafx.scene.input.KeyEvent;
import javafx.scene.layout.VBox;
import javafx.stage.Stage;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.kordamp.ikonli.materialdesign2.MaterialDesignP;

@ExtendWith(Desktop.class)
@Slow
class FrameIT {
    @TempDir private static Path settings;

    private final SampleConsole console = SampleConsole.usual(settings);

    @AfterEach
    void close() {
        console.close();
    }

    @Test
    void countsTheSilentMembersInAnyStatus() {
        var image = SampleCluster.evacuated("node2");
        var silent = Reachability.silent(Reachability.Probe.HEARTBEAT, Optional.empty());
        var members =
                image.members().stream()
                        .map(one -> one.name().equals("node2") ? one.with(silent) : one)
                        .toList();
        console.show(with(image, members, Set.of()));
        assertThat(text("#nav-members .pill")).isEqualTo("▲ 2");

        console.click("#nav-members");

        assertThat(console.says("Evacuated · does not answer")).isTrue();
        console.photograph("silent-members");

        console.show(SampleCluster.without("node6"));
        assertThat(console.shows("#nav-members .pill")).isFalse();
    }

    @Test
    void showsThatACountIsLoading() {
        var image = SampleCluster.with(List.of());
        console.show(with(image, image.members(), Set.of(UnreadPart.Part.INSTANCES)));
        console.click("#nav-instances");
        assertThat(text("#nav-instances .count")).isEqualTo("…");
        assertThat(console.says("No instances")).isFalse();

        console.show(image);
        assertThat(text("#nav-instances .count")).isEqualTo("0");
        assertThat(console.says("No instances")).isTrue();
    }

    @Test
    void doesNotSayThatAnInstanceOfASilentMemberCanMove() {
        var instance = SampleCluster.instance("web", "node6", true);
        var image = SampleCluster.with(List.of(instance));
        console.show(image);
        console.click("#nav-instances");
        Desktop.act(
                () -> console.shell().selection().select(new Entity.Instance("default", "web")));
        Desktop.settle();

        var verdict =
                FxThread.ask(() ->
                        console.shell().messages().get().text(MobilityTexts.of(image, instance)));
        assertThat(verdict).contains("node6");
        assertThat(texts(".column-moves")).contains(verdict);
        assertThat(texts(".fact-value")).contains(verdict);
    }

    @Test
    void namesTheClusterInTheTitle() {
        assertThat(FxThread.ask(() -> ((Stage) console.scene().getWindow()).getTitle()))
                .isEqualTo("prod-east – Pileus");
    }

    @Test
    void hasItsIconsLoadedWhenItIsShown() {
        assertThat(
                        FxThread.ask(() ->
                                List.copyOf(((Stage) console.scene().getWindow()).getIcons())))
                .isNotEmpty()
                .allMatch(icon -> !icon.isBackgroundLoading() && icon.getWidth() >= 16);
    }

    @Test
    void anEmptySearchBeginsWithTheSelectionAndWhatIsUsedMost() {
        var shell = console.shell();
        SampleActions.in(shell.actions());
        var hits =
                FxThread.ask(() -> {
                    for (var id :
                            List.of(
                                    "history.action.delete",
                                    "sandbox.up",
                                    "member.add",
                                    "instance.create")) {
                        var action =
                                Action.of(
                                        id,
                                        Phrase.verbatim(id),
                                        MaterialDesignP.PLUS,
                                        Entity.Console.class::isInstance,
                                        _ -> {});
                        shell.actions().add(action, new Lifetime());
                    }
                    shell.selection().select(new Entity.Member("node3"));
                    return shell.search().find("", shell.messages().get());
                });

        assertThat(hits)
                .map(SearchHit::title)
                .startsWith(
                        "Evacuate…",
                        "Edit…",
                        "instance.create",
                        "member.add",
                        "All clusters",
                        "Members")
                .doesNotContain("history.action.delete", "sandbox.up", "Remove…");
    }

    @Test
    void aDialogKeepsItsTopEdgeWhenItGrows() {
        var card = FxThread.ask(() -> new VBox(new Button()));
        Desktop.act(() -> {
            card.setMaxSize(300, 100);
            console.shell().dialog().set(Optional.of((_, _) -> card));
        });
        Desktop.settle();
        double top = FxThread.ask(card::getLayoutY);

        Desktop.act(() -> card.setMaxHeight(500));
        Desktop.settle();

        assertThat(FxThread.ask(card::getHeight)).isEqualTo(500);
        assertThat(FxThread.ask(card::getLayoutY)).isEqualTo(top);
    }

    @Test
    void rareActionsShareASubmenuUnlessAlone() {
        var actions =
                List.of(
                        action("tags").in(Action.Section.MORE),
                        action("copy").in(Action.Section.TRANSFER),
                        action("export").in(Action.Section.TRANSFER),
                        action("move").in(Action.Section.MAIN));
        var items =
                FxThread.ask(() ->
                        ActionMenu.items(
                                actions, new Entity.Console(), console.shell().messages().get()));

        assertThat(items)
                .extracting(MenuItem::getText)
                .containsExactly("move", "Copy or transfer", "tags");
        assertThat(((Menu) items.get(1)).getItems())
                .extracting(MenuItem::getText)
                .containsExactly("copy", "export");
    }

    @Test
    void theClusterMenuGroupsItsCommandsAndLosesNone() {
        var actions = new Actions();
        for (var id :
                List.of(
                        "cluster.new",
                        "sandbox.up",
                        "cluster.repair",
                        "member.add",
                        "cluster.balance",
                        "connect.add")) {
            actions.add(action(id), new Lifetime());
        }

        assertThat(ClusterMenu.groups(actions).values())
                .map(group -> group.stream().map(Action::id).toList())
                .containsExactly(
                        List.of("connect.add"),
                        List.of("cluster.balance", "cluster.new", "cluster.repair"),
                        List.of("sandbox.up"));
    }

    @Test
    void menusHaveSectionsAndKeysThatDoNotFire() {
        var actions =
                List.of(
                        action("delete").dangerous().on("Delete"),
                        action("copy"),
                        action("stop").in(Action.Section.POWER),
                        action("revert").in(Action.Section.NONE));
        var items =
                FxThread.ask(() ->
                        ActionMenu.items(
                                actions, new Entity.Console(), console.shell().messages().get()));

        assertThat(items)
                .extracting(item -> item instanceof SeparatorMenuItem ? "-" : item.getText())
                .containsExactly("stop", "-", "copy", "-", "delete");
        var keys = items.getLast().getAccelerator();
        assertThat(keys.getDisplayText()).isEqualTo("Delete");
        assertThat(
                        keys.match(
                                new KeyEvent(
                                        KeyEvent.KEY_PRESSED,
                                        "",
                                        "",
                                        KeyCode.DELETE,
                                        false,
                                        false,
                                        false,
                                        false)))
                .isFalse();
    }

    @Test
    void marksAnOverloadedMember() {
        var image = SampleCluster.image();
        var busy = List.of(new MemberImage.LoadSample(SampleCluster.NOW, 10));
        var load = new MemberLoad(OptionalDouble.of(160), 16, 1, 4, Optional.empty(), Map.of());
        var members =
                image.members().stream()
                        .map(one ->
                                new MemberImage(
                                        one.member(), Optional.of(load), busy, one.silentSince()))
                        .toList();
        Desktop.act(() -> console.shell().selection().select(new Entity.Member("node2")));
        assertThat(console.shows(".load-overload")).isFalse();

        console.show(with(image, members, Set.of()));

        assertThat(console.says("Overloaded")).isTrue();
        assertThat(console.saidIn("#chart")).contains("160.0");
        assertThat(console.shows("#loadBar.tone-danger")).isTrue();
    }

    @Test
    void theSettingsMenuOffersHelpAndTheVersion() {
        SampleActions.in(console.shell().actions());
        var items =
                FxThread.ask(() ->
                        new SettingsMenu(console.shell(), console.shell().messages().get())
                                .items());
        assertThat(items.getLast().getText()).startsWith("Version: ");

        Desktop.act(
                items.stream()
                                .filter(item -> "settings-keys".equals(item.getId()))
                                .findFirst()
                                .orElseThrow()
                        ::fire);
        console.photograph("help-keys");

        assertThat(texts(".dialog-card .label")).contains("E", "Evacuate", "Ctrl+K");
    }

    @Test
    void theGuideFollowsItsLinks() {
        Desktop.act(() ->
                console.shell()
                        .dialog()
                        .set(Optional.of(HelpDialog.guide(console.shell(), FrameIT::source))));
        Desktop.settle();

        console.click("#guide-map");
        console.photograph("help-guide");
        assertThat(console.says("The map, the tables and the keys")).isTrue();

        console.click("#help-contents");
        assertThat(console.shows("#guide-maintenance")).isTrue();
    }

    @Test
    void aLinkOfTheGuideLeadsToItsHeading() {
        var filler = "Text.\n\n".repeat(60);
        var pages =
                Map.of(
                        "en/README.md",
                        "[There](far.md#the-middle)",
                        "en/far.md",
                        "# Far\n" + filler + "## The middle\n[Up](#far)\n\n" + filler);
        var guide = HelpDialog.guide(console.shell(), file -> Optional.ofNullable(pages.get(file)));
        Desktop.act(() -> console.shell().dialog().set(Optional.of(guide)));
        Desktop.settle();

        console.click("#guide-far-the-middle");
        assertThat(distanceFromTheTop("The middle")).isCloseTo(0, within(8.0));

        console.click("#guide--far");
        assertThat(distanceFromTheTop("Far")).isCloseTo(0, within(8.0));
    }

    private double distanceFromTheTop(String heading) {
        Desktop.settle();
        var view = console.find(".dialog-scroll", GuideView.class);
        return FxThread.ask(() ->
                view.lookupAll(".empty-title").stream()
                        .filter(label -> heading.equals(((Labeled) label).getText()))
                        .map(label -> view.sceneToLocal(label.localToScene(0, 0)).getY())
                        .findFirst()
                        .orElseThrow());
    }

    private static Optional<String> source(String file) {
        try {
            return Optional.of(Files.readString(Path.of("../docs/guide", file)));
        } catch (IOException unreadable) {
            throw new UncheckedIOException(unreadable);
        }
    }

    private static Action action(String id) {
        return Action.of(id, Phrase.verbatim(id), MaterialDesignP.PLUS, _ -> true, _ -> {});
    }

    private String text(String selector) {
        return FxThread.ask(console.find(selector, Labeled.class)::getText);
    }

    private List<String> texts(String selector) {
        return FxThread.ask(() ->
                console.scene().getRoot().lookupAll(selector).stream()
                        .filter(Labeled.class::isInstance)
                        .map(node -> String.valueOf(((Labeled) node).getText()))
                        .toList());
    }

    private static ClusterImage with(
            ClusterImage image, List<MemberImage> members, Set<UnreadPart.Part> pending) {
        return new ClusterImage(
                image.takenAt(),
                image.link(),
                image.server(),
                image.cluster(),
                members,
                image.groups(),
                image.instances(),
                image.operations(),
                image.warnings(),
                image.certificates(),
                image.unread(),
                image.definitions(),
                pending,
                image.observations());
    }
}
