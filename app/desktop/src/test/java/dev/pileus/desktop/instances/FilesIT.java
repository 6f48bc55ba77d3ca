package dev.pileus.desktop.instances;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.google.common.jimfs.Configuration;
import com.google.common.jimfs.Jimfs;
import com.sun.javafx.scene.input.DragboardHelper;
import com.sun.javafx.tk.Toolkit;
import dev.pileus.client.ClientSettings;
import dev.pileus.client.FileCalls;
import dev.pileus.client.ServerClient;
import dev.pileus.desktop.Desktop;
import dev.pileus.desktop.SceneRobot;
import dev.pileus.desktop.base.FxThread;
import dev.pileus.desktop.base.Lifetime;
import dev.pileus.desktop.base.Tasks;
import dev.pileus.desktop.theme.Look;
import dev.pileus.desktop.theme.Theme;
import dev.pileus.model.text.Language;
import dev.pileus.model.text.Messages;
import dev.pileus.model.text.Phrase;
import dev.pileus.testkit.Command;
import dev.pileus.testkit.IncusCluster;
import dev.pileus.testkit.LxdCluster;
import dev.pileus.testkit.PileusCluster;
import dev.pileus.testkit.RealCluster;
import dev.pileus.testkit.RealContainers;
import dev.pileus.testkit.RealIncus;
import dev.pileus.testkit.RealLxd;
import dev.pileus.testkit.RealPileus;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import javafx.event.ActionEvent;
import javafx.scene.Node;
import javafx.scene.Scene;
import javafx.scene.control.Button;
import javafx.scene.control.Labeled;
import javafx.scene.control.TableView;
import javafx.scene.control.TextArea;
import javafx.scene.control.TextInputControl;
import javafx.scene.input.DataFormat;
import javafx.scene.input.DragEvent;
import javafx.scene.input.TransferMode;
import javafx.scene.layout.StackPane;
import javafx.stage.Stage;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/// Files and folders go into an instance that does not run, and come back.
@RealIncus
@RealLxd
@RealPileus
@RealContainers
@ExtendWith(Desktop.class)
class FilesIT {
    private static final Duration TIMEOUT = Duration.ofSeconds(60);
    private static final String INSTANCE = "files";

    @TempDir private Path here;

    private final Lifetime lifetime = new Lifetime();
    private final Stage stage = FxThread.ask(Stage::new);
    private final SceneRobot robot = new SceneRobot();
    private volatile List<String> disks = List.of();
    private volatile boolean readOnly;
    private volatile Optional<Phrase> production = Optional.empty();

    @Test
    void filesOfIncus(IncusCluster incus) throws IOException {
        files(incus);
    }

    @Test
    void filesOfLxd(LxdCluster lxd) throws IOException {
        files(lxd);
    }

    @Test
    void filesOfPileus(PileusCluster pileus) throws IOException {
        files(pileus);
    }

    private void files(RealCluster cluster) throws IOException {
        cluster.tidy();
        cluster.client("init", RealCluster.IMAGE, INSTANCE, "--target", "m1", "-q");
        try (var client = ServerClient.open(ClientSettings.unix(cluster.socket("m1")))) {
            var files = client.instances().files("default", INSTANCE);
            var pane = open(files);
            var site = site();

            bring(pane, site);
            awaitNames("site");
            assertThat(files.stat("/site/bin/run").orElseThrow().mode()).isEqualTo("0755");
            // LXD 5.0 tells no sizes
            assertThat(files.stat("/site/index.html").orElseThrow().size())
                    .isEqualTo(
                            cluster instanceof LxdCluster
                                    ? OptionalLong.empty()
                                    : OptionalLong.of(5));
            try (var other = ServerClient.open(ClientSettings.unix(cluster.socket("m2")))) {
                var forwarded = other.instances().files("default", INSTANCE);
                assertThat(forwarded.list("/site")).isEqualTo(files.list("/site"));
            }
            assertThat(find("#files-up").isDisabled()).isTrue();
            assertThat(files.list("/site")).containsOnlyKeys("bin", "index.html");

            Files.writeString(site.resolve("index.html"), "second");
            bring(pane, site);
            awaitSaid("/site already exists. Upload it again to overwrite it.");
            bring(pane, site);
            var back = here.resolve("back");
            await("the second text")
                    .atMost(TIMEOUT)
                    .until(() -> "second".equals(fetched(files, "/site/index.html")));

            bring(pane, Files.writeString(here.resolve("etc"), "a file"));
            awaitSaid("A folder named /etc already exists here.");

            pane.fetch("/site", back);
            awaitSaid("Saved as " + back + ".");
            assertThat(back.resolve("index.html")).hasContent("second");
            assertThat(back.resolve("bin/run")).hasContent("#!/bin/sh").isExecutable();
            pane.fetch("/site", back);
            awaitSaid(back + " already exists.");

            look("/nowhere");
            await("a refusal").atMost(TIMEOUT).until(() -> !said().isEmpty());
            edit("/site", "index.html", "typed in vain", () -> overwrite(files, "theirs"));
            awaitSaid("This file has changed since you opened it.");
            assertThat(fetched(files, "/site/index.html")).isEqualTo("theirs");
            click("#files-back");
            awaitSaid("Your changes are not saved.");
            click("#files-back");
            edit("/site", "index.html", "edited in the console", () -> {});
            await("the table").atMost(TIMEOUT).until(() -> find("#files-table") != null);
            await("the text")
                    .atMost(TIMEOUT)
                    .until(() ->
                            fetched(files, "/site/index.html").equals("edited in the console"));
            look("/");

            click("#files-newFolder");
            robot.write("a new one\n");
            awaitNames("a new one", "site");
            click("#files-newFolder");
            robot.write("site\n");
            awaitSaid("/site already exists.");
            Desktop.photograph(stage.getScene(), "files-" + cluster.getClass().getSimpleName());

            var copies = Files.createDirectory(here.resolve("copies"));
            Desktop.act(() -> pane.fetch(List.of("/site", "/site/index.html"), copies));
            awaitSaid("Saved as " + copies + ".");
            assertThat(copies.resolve("site/bin/run")).hasContent("#!/bin/sh");
            assertThat(copies.resolve("index.html")).hasContent("edited in the console");

            keepsLocalFiles(pane, copies);
            namesWhatItLeavesOut(pane, files, cluster);
            stopsAnUpload(pane, files);
            stopsADownload(pane, cluster);
            obeysTheMarks(pane, files);
            keepsAMountedDisk(files);
            triesAgain(pane, files, cluster);

            press("site", "#files-delete");
            assertThat(find("#files-question").isVisible()).isTrue();
            click("#files-keep");
            press("a new one", "#files-delete");
            Desktop.photograph(
                    stage.getScene(), "files-delete-" + cluster.getClass().getSimpleName());
            click("#files-confirm");
            await("both are gone")
                    .atMost(TIMEOUT)
                    .until(() -> !names().contains("a new one") && !names().contains("site"));
            assertThat(files.stat("/site")).isEmpty();
        } finally {
            Desktop.act(() -> {
                lifetime.close();
                stage.close();
            });
            cluster.tidy();
        }
    }

    private void namesWhatItLeavesOut(FilesPane pane, FileCalls files, RealCluster cluster)
            throws IOException {
        var odd = Files.createDirectory(here.resolve("odd"));
        Files.setAttribute(odd, "unix:mode", 0700);
        Files.createSymbolicLink(odd.resolve("link"), Files.createFile(odd.resolve("empty")));
        bring(pane, odd);
        awaitSaid("Uploaded without /odd/link");
        assertThat(files.stat("/odd").orElseThrow().mode()).isEqualTo("0700");

        var script = "cd $0 && mkfifo pipe && echo > $(printf 'caf\\351')";
        Command.of("sh", "-c", script, rootfs(cluster).resolve("odd").toString()).output();
        var copy = here.resolve("odd-copy");
        pane.fetch("/odd", copy);
        awaitSaid("without /odd/caf\uFFFD, /odd/pipe.");
        assertThat(copy.resolve("empty")).isEmptyFile();
        pane.fetch("/odd/pipe", here.resolve("pipe"));
        awaitSaid("is not a regular file");
        renamesWhatWindowsCannotHold(pane, cluster);
    }

    private void renamesWhatWindowsCannotHold(FilesPane pane, RealCluster cluster)
            throws IOException {
        var source = Files.createDirectory(rootfs(cluster).resolve("names"));
        var names =
                Map.of(
                        "xt_MARK.h",
                        "xt_MARK.h",
                        "xt_mark.h",
                        "xt_mark (2).h",
                        "a:b",
                        "a_b (2)",
                        "a_b",
                        "a_b",
                        "..\\up",
                        ".._up",
                        "aux.c",
                        "_aux.c",
                        "end.",
                        "end_",
                        "D/f",
                        "D/f",
                        "d/f",
                        "d (2)/f");
        Files.createDirectory(source.resolve("D"));
        Files.createDirectory(source.resolve("d"));
        for (var name : names.keySet()) {
            Files.writeString(source.resolve(name), name);
        }
        try (var windows = Jimfs.newFileSystem(Configuration.windows())) {
            var chosen = windows.getPath("C:\\work");
            Desktop.act(() -> pane.fetch(List.of("/names"), chosen));
            awaitSaid("Saved as C:\\work\\names. Renamed");
            names.forEach(
                    (name, local) -> assertThat(chosen.resolve("names/" + local)).hasContent(name));
            assertThat(FxThread.ask(() -> ((TextArea) find("#files-details")).getText()))
                    .hasLineCount(6)
                    .contains("/names/xt_mark.h → xt_mark (2).h");

            Desktop.act(() -> pane.fetch(List.of("/names/xt_MARK.h", "/names/xt_mark.h"), chosen));
            awaitSaid("Saved as C:\\work. Renamed");
            assertThat(chosen.resolve("xt_MARK.h")).hasContent("xt_MARK.h");
            assertThat(chosen.resolve("xt_mark (2).h")).hasContent("xt_mark.h");
        }
    }

    private void keepsLocalFiles(FilesPane pane, Path copies) throws IOException {
        var mine = Files.writeString(copies.resolve("index.html"), "mine");
        Desktop.act(() -> pane.fetch(List.of("/site/bin/run", "/site/index.html"), copies));
        awaitSaid(mine + " already exists.");
        assertThat(mine).hasContent("mine");
        assertThat(copies.resolve("run")).doesNotExist();
    }

    /// The file that it was to replace stays, and nothing of the upload does.
    private void stopsAnUpload(FilesPane pane, FileCalls files) throws IOException {
        var endless = here.resolve("index.html");
        try (var content = new RandomAccessFile(endless.toFile(), "rw")) {
            content.setLength(1L << 34);
        }
        look("/site");
        awaitNames("index.html");
        bring(pane, endless);
        awaitSaid("/site/index.html already exists.");
        bring(pane, endless);
        awaitSaid("MiB of 16 GiB");
        Desktop.act(() -> ((Button) find("#files-stop")).fire());

        awaitSaid("Stopped.");
        await("no temporary file")
                .atMost(TIMEOUT)
                .untilAsserted(() ->
                        assertThat(files.list("/site")).containsOnlyKeys("bin", "index.html"));
        assertThat(fetched(files, "/site/index.html")).isEqualTo("edited in the console");
        look("/");
        awaitNames("site");
    }

    /// The file that it was to replace stays here, too.
    private void stopsADownload(FilesPane pane, RealCluster cluster) throws IOException {
        var endless = rootfs(cluster).resolve("endless");
        try (var content = new RandomAccessFile(endless.toFile(), "rw")) {
            content.setLength(1L << 34);
        }
        var folder = Files.createDirectory(here.resolve("downloads"));
        var mine = Files.writeString(folder.resolve("endless"), "mine");
        Desktop.act(() -> pane.fetch("/endless", mine));
        awaitSaid("MiB");
        Desktop.act(() -> ((Button) find("#files-stop")).fire());
        awaitSaid("Stopped.");
        await("no temporary file")
                .atMost(TIMEOUT)
                .untilAsserted(() -> assertThat(folder.toFile().list()).containsOnly("endless"));
        assertThat(mine).hasContent("mine");
        Files.delete(endless);
    }

    private void keepsAMountedDisk(FileCalls files) {
        disks = List.of("/site/bin/");
        press("site", "#files-delete");
        click("#files-confirm");
        awaitSaid("Nothing was deleted: a disk is mounted at /site/bin.");
        assertThat(files.stat("/site/bin/run")).isPresent();
        disks = List.of("/site-2");
        Desktop.settle();
    }

    /// An upload, a download and a deletion are refused, go to a dead member, and succeed when the
    /// causes are gone.
    private void triesAgain(FilesPane pane, FileCalls files, RealCluster cluster)
            throws IOException {
        var upload = Files.writeString(here.resolve("again"), "again");
        var download = here.resolve("fetched");
        Runnable delete =
                () -> {
                    press("index.html", "#files-delete");
                    click("#files-confirm");
                };
        var gestures =
                List.<Runnable>of(
                        () -> bring(pane, upload),
                        () -> Desktop.act(() -> pane.fetch("/site/index.html", download)),
                        delete);
        look("/site");
        awaitNames("index.html");
        Files.move(rootfs(cluster).resolve("site"), rootfs(cluster).resolve("hidden"));
        gestures.forEach(this::expectFailure);
        Files.move(rootfs(cluster).resolve("hidden"), rootfs(cluster).resolve("site"));
        // two members have no majority without one of them
        if (cluster.members().size() > 2) {
            cluster.killDaemon("m1");
            gestures.forEach(this::expectFailure);
            cluster.startDaemon("m1");
            cluster.awaitOnline();
            await("m1")
                    .atMost(TIMEOUT)
                    .ignoreExceptions()
                    .until(() -> files.stat("/site").isPresent());
        }
        assertThat(download).doesNotExist();
        gestures.get(0).run();
        awaitNames("again");
        gestures.get(1).run();
        awaitSaid("Saved as " + download);
        delete.run();
        await("the deletion").atMost(TIMEOUT).until(() -> !names().contains("index.html"));
        assertThat(fetched(files, "/site/again")).isEqualTo("again");
        look("/");
        awaitNames("site");
    }

    private void expectFailure(Runnable gesture) {
        Desktop.act(() -> ((Labeled) find("#files-said")).setText(""));
        gesture.run();
        await("its end")
                .atMost(TIMEOUT)
                .until(() -> !FxThread.ask(() -> find("#files-stop").isVisible()));
        awaitSaid("/1.0/instances/" + INSTANCE + "/files");
    }

    private static Path rootfs(RealCluster cluster) {
        var containers =
                cluster.member("m1").stateDir().resolve("storage-pools/default/containers");
        return containers.resolve(INSTANCE).resolve("rootfs");
    }

    private void obeysTheMarks(FilesPane pane, FileCalls files) throws IOException {
        production = Optional.of(Phrase.of("plan.production", "main"));
        bring(pane, Files.writeString(here.resolve("asked"), "twice"));
        assertThat(find("#files-proceed").isDisabled()).isTrue();
        click("#files-agreement");
        Desktop.photograph(stage.getScene(), "files-production");
        assertThat(files.stat("/asked")).isEmpty();
        click("#files-proceed");
        awaitNames("asked");
        production = Optional.empty();

        readOnly = true;
        bring(pane, Files.writeString(here.resolve("refused"), "never"));
        readOnly = false;
        bring(pane, Files.writeString(here.resolve("allowed"), "once"));
        awaitNames("allowed");
        assertThat(files.stat("/refused")).isEmpty();
    }

    /// A folder with a program, and with a link that leads out of it.
    private Path site() throws IOException {
        var site = Files.createDirectory(here.resolve("site"));
        Files.writeString(site.resolve("index.html"), "first");
        var program = Files.createDirectory(site.resolve("bin")).resolve("run");
        Files.writeString(program, "#!/bin/sh");
        assertThat(program.toFile().setExecutable(true, false)).isTrue();
        Files.createSymbolicLink(site.resolve("out"), here);
        return site;
    }

    private String fetched(FileCalls files, String path) throws IOException {
        return TextFile.read(files, path).orElse("");
    }

    private FilesPane open(FileCalls files) {
        var pane =
                FxThread.ask(() -> {
                    var messages = new Messages(Language.ENGLISH, Desktop.CLOCK);
                    var made =
                            new FilesPane(
                                    files,
                                    () -> disks,
                                    new Tasks(),
                                    messages,
                                    lifetime,
                                    lifetime,
                                    _ -> {},
                                    new FileQuestion.Guards(() -> readOnly, () -> production));
                    var scene = new Scene(new StackPane(made.node()), 900, 600);
                    new Look(Theme.LIGHT, Language.ENGLISH).dress(scene, lifetime);
                    stage.setScene(scene);
                    stage.show();
                    return made;
                });
        awaitNames("etc");
        return pane;
    }

    private static void bring(FilesPane pane, Path path) {
        Desktop.act(() -> {
            // the headless platform has no drag and drop of its own
            var board =
                    DragboardHelper.createDragboard(Toolkit.getToolkit().createLocalClipboard());
            board.setContent(Map.of(DataFormat.FILES, List.of(path.toFile())));
            var copy = TransferMode.COPY;
            pane.node()
                    .fireEvent(
                            new DragEvent(
                                    DragEvent.DRAG_DROPPED,
                                    board,
                                    0,
                                    0,
                                    0,
                                    0,
                                    copy,
                                    null,
                                    null,
                                    null));
        });
    }

    private void look(String folder) {
        Desktop.act(() -> {
            ((TextInputControl) find("#files-path")).setText(folder);
            find("#files-path").fireEvent(new ActionEvent());
        });
    }

    private void overwrite(FileCalls files, String text) {
        try {
            files.upload(
                    Files.writeString(here.resolve("theirs"), text), "/site/index.html", _ -> {});
        } catch (IOException unwritable) {
            throw new UncheckedIOException(unwritable);
        }
    }

    /// @param meanwhile what happens before it is saved
    private void edit(String folder, String name, String text, Runnable meanwhile) {
        look(folder);
        awaitNames(name);
        press(name, "#files-edit");
        await("an editor").atMost(TIMEOUT).until(() -> find("#files-text") != null);
        Desktop.act(() -> ((TextInputControl) find("#files-text")).setText(text));
        meanwhile.run();
        click("#files-save");
    }

    private void press(String name, String button) {
        Desktop.act(() -> {
            var table = (TableView<?>) find("#files-table");
            table.getSelectionModel().select(names().indexOf(name));
            ((Button) find(button)).fire();
        });
    }

    private void click(String selector) {
        Desktop.settle();
        robot.clickOn(selector);
        Desktop.settle();
    }

    private void awaitNames(String... wanted) {
        await(List.of(wanted).toString())
                .atMost(TIMEOUT)
                .untilAsserted(() -> assertThat(names()).as(this::said).contains(wanted));
    }

    private void awaitSaid(String words) {
        await(words).atMost(TIMEOUT).until(() -> said().contains(words));
    }

    private String said() {
        return FxThread.ask(() -> ((Labeled) find("#files-said")).getText());
    }

    private List<String> names() {
        return FxThread.ask(() ->
                ((TableView<?>) find("#files-table"))
                        .getItems().stream()
                                .map(row -> String.valueOf(((Map.Entry<?, ?>) row).getKey()))
                                .toList());
    }

    private Node find(String selector) {
        return stage.getScene().lookup(selector);
    }
}
