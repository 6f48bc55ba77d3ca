package dev.pileus.desktop;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.pileus.desktop.base.FxThread;
import dev.pileus.model.cluster.Entity;
import dev.pileus.testkit.GuestImage;
import dev.pileus.testkit.ImageServer;
import dev.pileus.testkit.IncusCluster;
import dev.pileus.testkit.RealCluster;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.List;
import org.fxmisc.richtext.CodeArea;

/// The part of [FailedGesturesIT] that is about images, networks, profiles and projects. It works
/// in the project `blue`, which has images and profiles of its own.
///
/// @param other a cluster that the console has saved as `far`
record DefinitionGestures(ProjectUser user, ImageServer images, RealCluster other, Path folder) {
    private static final Duration TIMEOUT = Duration.ofSeconds(90);
    private static final String BLUE = "blue";
    private static final String ALIASES = "image alias list -f csv";
    private static final String IMAGES = "image list -f csv -c f";

    /// Cancels each gesture, has it refused, and tries it again.
    void recover() throws IOException {
        window().awaitImage(BLUE, TIMEOUT, now -> now.definitions().project(BLUE).isPresent());
        var blue = new ProjectUser(user.cluster(), window(), user.home(), BLUE);
        importsFromAServer(blue);
        stopsAnUpload(blue);
        copiesFromAnotherCluster(blue);
        blue.refused(
                () -> createProfile("web"),
                "profile list -f csv",
                "profile create web",
                "profile delete web");
        edit(new Entity.Profile(BLUE, "web"), "profile", "web");
        edit(new Entity.Project(BLUE), "project", BLUE);
        deletesWhatIsGoneAtFirst(blue);
    }

    private void importsFromAServer(ProjectUser blue) throws IOException {
        var fingerprint = images.publish(imageFile(3), "bb/1");
        importFromServer("bb/1", "first");
        window().dismissNotices();
        try (var _ = images.stall()) {
            window().click("#wizard-next");
            window().awaitShown("the share of the download", this::showsProgress);
            window().click("#cancel-work");
            window().awaitNotice("You have stopped it.");
        }
        assertThat(blue.client(IMAGES)).isEmpty();
        blue.refused(
                () -> importFromServer("bb/1", "first"),
                ALIASES,
                () -> rename("all.tar.gz", "hidden"),
                () -> rename("hidden", "all.tar.gz"));
        assertThat(blue.client(ALIASES)).startsWith("first," + fingerprint.substring(0, 12));

        var image = new Entity.Image(BLUE, fingerprint);
        blue.refused(
                () -> window().act("alias.remove", image),
                ALIASES,
                "image alias rename first hidden",
                "image alias rename hidden first");
        var file = folder.resolve("all.tar.gz");
        blue.refused(
                () -> window().act("definition.delete", image),
                IMAGES,
                "image delete " + fingerprint,
                "image import " + file);
    }

    private boolean showsProgress() {
        var work = FxThread.ask(() -> List.copyOf(window().console().activity().plans()));
        return !work.isEmpty() && work.stream().allMatch(one -> one.share().orElse(0) > 0);
    }

    private void stopsAnUpload(ProjectUser blue) throws IOException {
        var file = folder.resolve("endless.tar");
        try (var content = new RandomAccessFile(file.toFile(), "rw")) {
            content.setLength(1L << 33);
        }
        window().dismissNotices();
        beginImport("#image-from-file", "");
        window().type("#image-file", file.toString());
        window().click("#wizard-next");
        window().click("#cancel-work");
        window().awaitNotice("You have stopped it.");
        assertThat(blue.client(IMAGES)).isEmpty();
    }

    private void copiesFromAnotherCluster(ProjectUser blue) {
        blue.refused(
                () -> copy("copied"),
                ALIASES,
                () -> other.client("image", "alias", "rename", RealCluster.IMAGE, "hidden"),
                () -> other.client("image", "alias", "rename", "hidden", RealCluster.IMAGE));
        blue.client("image delete copied");
    }

    private void deletesWhatIsGoneAtFirst(ProjectUser blue) {
        blue.refused(
                () -> window().act("definition.delete", new Entity.Profile(BLUE, "web")),
                "profile list -f csv",
                "profile rename web hidden",
                "profile rename hidden web");
        createProject("green");
        user.refused(
                () -> window().act("definition.delete", new Entity.Project("green")),
                "project list -f csv",
                "project rename green hidden",
                "project rename hidden green");
        createNetwork();
        user.refused(
                () -> window().act("definition.delete", network()),
                this::managedNetworks,
                () -> user.client("network delete " + network().name()),
                this::createNetwork);
    }

    /// The list also has the host's interfaces, which other tests add and delete.
    private List<String> managedNetworks() {
        return user.client("network list -f csv")
                .lines()
                .filter(line -> line.contains(",YES,"))
                .toList();
    }

    /// A draft is dropped, a wrong key is refused in the server's words, and the rest is applied.
    private void edit(Entity entity, String kind, String name) {
        openConfig(entity);
        write("description: dropped\n");
        window().click("#form-discard");
        await("the old text").atMost(TIMEOUT).until(() -> !text().contains("dropped"));
        var before = text();
        write(before.replaceFirst("config:( \\{})?", "config:\n  no.such.key: x"));
        window().click("#form-save");
        window().click("#plan-run");
        window().awaitNotice("no.such.key");
        write(before.replaceFirst("description:.*", "description: edited"));
        new FormGestures(window()).save();
        assertThat(user.cluster().client(kind, "show", name, "--project", BLUE))
                .contains("description: edited");
    }

    /// Creates what [#whileAMemberIsDown] needs.
    void furnish() throws IOException {
        client("image import %s --alias doomed".formatted(imageFile(2)));
        var fingerprint = client("image list doomed -f csv -c F");
        client("image alias create old " + fingerprint);
        client("profile create doomed");

        createProject("doomed");
        createNetwork();
        window().awaitImage(
                        "the image, the profile",
                        TIMEOUT,
                        now ->
                                now.definitions().profile(BLUE, "doomed").isPresent()
                                        && now.definitions().image(BLUE, fingerprint).stream()
                                                .anyMatch(image -> image.aliases().size() == 2));
    }

    /// Returns gestures that lead to their last dialog. Products differ in which of them need all
    /// members.
    List<Runnable> whileAMemberIsDown() {
        var image = new Entity.Image(BLUE, client("image list doomed -f csv -c F"));
        return List.of(
                () -> importFromServer("bb/1", "public"),
                () -> copy("copied"),
                () -> {
                    window().act("alias.add", image);
                    window().type("#wizard-name", "new");
                },
                () -> {
                    window().act("alias.remove", image);
                    window().choose("#wizard-value", "old");
                },
                () -> window().act("definition.delete", image),
                () -> createProfile("late"),
                () -> window().act("definition.delete", new Entity.Profile(BLUE, "doomed")),
                () -> {
                    window().run("project.create");
                    window().type("#creation-name", "late");
                },
                () -> window().act("definition.delete", new Entity.Project("doomed")));
    }

    void deleteNetwork() {
        window().act("definition.delete", network());
    }

    /// A project is in the database only.
    void editsWhileAMemberIsDown() {
        var project = new Entity.Project(BLUE);
        openConfig(project);
        write(text().replaceFirst("description:.*", "description: meanwhile"));
        new FormGestures(window()).save();
        openConfig(new Entity.Profile(BLUE, "default"));
        write(text().replaceFirst("description:.*", "description: meanwhile"));
        new FormGestures(window()).save();
    }

    /// Checks the effects of [#whileAMemberIsDown], once those that failed were tried again.
    void verify() {
        assertThat(client("image list -f csv -c l").lines()).containsOnly("copied", "public");
        assertThat(client("profile list -f csv"))
                .contains("late,", "meanwhile")
                .doesNotContain("doomed");
        assertThat(client("project list -f csv"))
                .contains("late,", "meanwhile")
                .doesNotContain("doomed");
        assertThat(user.client("network list -f csv")).doesNotContain(network().name());
    }

    private void importFromServer(String name, String alias) {
        beginImport("#image-published", alias);
        window().type("#image-server", images.address());
        window().type("#image-name", name);
    }

    private void copy(String alias) {
        beginImport("#image-elsewhere", alias);
        window().type("#image-theirs", RealCluster.IMAGE);
    }

    private void beginImport(String way, String alias) {
        window().run("image.import");
        window().click(way);
        window().choose("#image-project", BLUE);
        window().type("#image-alias", alias);
    }

    /// @param variant makes for another fingerprint
    private Path imageFile(int variant) throws IOException {
        var file = GuestImage.write(Desktop.fresh(folder));
        return Files.write(file, new byte[2048 * variant], StandardOpenOption.APPEND);
    }

    private void rename(String from, String to) {
        assertThat(folder.resolve(from).toFile().renameTo(folder.resolve(to).toFile())).isTrue();
    }

    private void createProfile(String name) {
        window().run("profile.create");
        window().choose("#creation-project", BLUE);
        window().type("#creation-name", name);
    }

    private void createProject(String name) {
        client("project create " + name);
        window().awaitImage(name, TIMEOUT, now -> now.definitions().project(name).isPresent());
    }

    /// Members share this host, and tests run side by side: it gets a name of its own.
    private Entity.Network network() {
        return new Entity.Network("default", "gone" + ProcessHandle.current().pid());
    }

    private void createNetwork() {
        var name = network().name();
        // members of Incus on one host cannot have a bridge of the same name
        boolean isIncus = user.cluster() instanceof IncusCluster;
        var create = "network create " + name + (isIncus ? " --type macvlan" : "");
        for (var member : user.cluster().members()) {
            user.client(create + (isIncus ? " parent=lo" : "") + " --target " + member.name());
        }
        user.client(create + (isIncus ? "" : " ipv4.address=none ipv6.address=none"));
        window().awaitImage(
                        name,
                        TIMEOUT,
                        now -> now.definitions().network("default", name).isPresent());
    }

    private void openConfig(Entity entity) {
        window().awaitImage(
                        entity.name(),
                        TIMEOUT,
                        now ->
                                entity instanceof Entity.Project
                                        || now.definitions()
                                                .profile(BLUE, entity.name())
                                                .isPresent());
        Desktop.act(() -> window().console().shell().views().openPage(entity, "configuration"));
        window().click("#form-section-yaml");
        await("the text").atMost(TIMEOUT).until(() -> text().contains("description:"));
    }

    private String text() {
        return FxThread.ask(() -> ((CodeArea) window().node("#form-yaml")).getText());
    }

    private void write(String text) {
        Desktop.act(() -> ((CodeArea) window().node("#form-yaml")).replaceText(text));
    }

    private String client(String command) {
        return user.cluster().client((command + " --project " + BLUE).split(" ", -1));
    }

    private LiveConsole window() {
        return user.window();
    }
}
