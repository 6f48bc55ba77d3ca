package dev.pileus.desktop.instances;

import static dev.pileus.desktop.instances.FilesWindow.TIMEOUT;
import static dev.pileus.desktop.instances.FilesWindow.drop;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.google.common.jimfs.Configuration;
import com.google.common.jimfs.Jimfs;
import dev.pileus.client.ClientSettings;
import dev.pileus.client.FileCalls;
import dev.pileus.client.ServerClient;
import dev.pileus.desktop.Desktop;
import dev.pileus.desktop.base.FxThread;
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
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import javafx.scene.control.Button;
import javafx.scene.control.Labeled;
import javafx.scene.control.TextArea;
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

    private static final String INSTANCE = "files";

    @TempDir private Path here;

    private final FilesWindow window = new FilesWindow();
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
            var pane =
                    window.open(
                            files,
                            () -> disks,
                            new FileQuestion.Guards(_ -> readOnly, () -> production));
            window.awaitNames("etc");
            var site = site();

            drop(pane, site);
            window.awaitNames("site");
            assertThat(files.stat("/site/bin/run").orElseThrow().mode()).isEqualTo("0755");
            // LXD 5.0 tells no sizes
            assertThat(files.stat("/site/index.html").orElseThrow().size())
                    .isEqualTo(
                            cluster instanceof LxdCluster
                                            && !cluster.hasExtension("metadata_configuration")
                                    ? OptionalLong.empty()
                                    : OptionalLong.of(5));
            try (var other = ServerClient.open(ClientSettings.unix(cluster.socket("m2")))) {
                var forwarded = other.instances().files("default", INSTANCE);
                assertThat(forwarded.list("/site")).isEqualTo(files.list("/site"));
            }
            assertThat(window.find("#files-up").isDisabled()).isTrue();
            assertThat(files.list("/site")).containsOnlyKeys("bin", "index.html");

            Files.writeString(site.resolve("index.html"), "second");
            drop(pane, site);
            window.awaitSaid("/site already exists. Upload it again to overwrite it.");
            drop(pane, site);
            var back = here.resolve("back");
            await("the second text")
                    .atMost(TIMEOUT)
                    .until(() -> "second".equals(fetched(files, "/site/index.html")));

            drop(pane, Files.writeString(here.resolve("etc"), "a file"));
            window.awaitSaid("A folder named /etc already exists here.");

            pane.browser().fetch("/site", back);
            window.awaitSaid("Saved as " + back + ".");
            assertThat(back.resolve("index.html")).hasContent("second");
            assertThat(back.resolve("bin/run")).hasContent("#!/bin/sh").isExecutable();
            pane.browser().fetch("/site", back);
            window.awaitSaid(back + " already exists.");

            window.look("/nowhere");
            await("a refusal").atMost(TIMEOUT).until(() -> !window.said().isEmpty());
            window.edit("/site", "index.html", "typed in vain", () -> overwrite(files, "theirs"));
            window.awaitSaid("This file has changed since you opened it.");
            assertThat(fetched(files, "/site/index.html")).isEqualTo("theirs");
            window.click("#files-back");
            window.awaitSaid("Your changes are not saved.");
            window.click("#files-back");
            window.edit("/site", "index.html", "edited in the console", () -> {});
            await("the table").atMost(TIMEOUT).until(() -> window.find("#files-table") != null);
            await("the text")
                    .atMost(TIMEOUT)
                    .until(() ->
                            fetched(files, "/site/index.html").equals("edited in the console"));
            window.look("/");
            window.awaitNames("site");

            window.click("#files-newFolder");
            window.write("a new one\n");
            window.awaitNames("a new one", "site");
            window.click("#files-newFolder");
            window.write("site\n");
            window.awaitSaid("/site already exists.");
            window.photograph("files-" + cluster.getClass().getSimpleName());

            var copies = Files.createDirectory(here.resolve("copies"));
            Desktop.act(() -> pane.browser().fetch(List.of("/site", "/site/index.html"), copies));
            window.awaitSaid("Saved as " + copies + ".");
            assertThat(copies.resolve("site/bin/run")).hasContent("#!/bin/sh");
            assertThat(copies.resolve("index.html")).hasContent("edited in the console");

            keepsLocalFiles(pane, copies);
            namesWhatItLeavesOut(pane, files, cluster);
            stopsAnUpload(pane, files);
            stopsADownload(pane, cluster);
            obeysTheMarks(pane, files);
            keepsAMountedDisk(files);
            triesAgain(pane, files, cluster);

            window.press("site", "#files-delete");
            assertThat(window.find("#files-question").isVisible()).isTrue();
            window.click("#files-keep");
            window.press("a new one", "#files-delete");
            window.photograph("files-delete-" + cluster.getClass().getSimpleName());
            window.click("#files-confirm");
            await("both are gone")
                    .atMost(TIMEOUT)
                    .until(() ->
                            !window.names().contains("a new one")
                                    && !window.names().contains("site"));
            assertThat(files.stat("/site")).isEmpty();
        } finally {
            window.close();
            cluster.tidy();
        }
    }

    private void namesWhatItLeavesOut(FilesPane pane, FileCalls files, RealCluster cluster)
            throws IOException {
        var odd = Files.createDirectory(here.resolve("odd"));
        Files.setAttribute(odd, "unix:mode", 0700);
        Files.createSymbolicLink(odd.resolve("link"), Files.createFile(odd.resolve("empty")));
        drop(pane, odd);
        window.awaitSaid("Uploaded without /odd/link");
        assertThat(files.stat("/odd").orElseThrow().mode()).isEqualTo("0700");

        var script = "cd $0 && mkfifo pipe && echo > $(printf 'caf\\351')";
        Command.of("sh", "-c", script, rootfs(cluster).resolve("odd").toString()).output();
        var copy = here.resolve("odd-copy");
        pane.browser().fetch("/odd", copy);
        window.awaitSaid("without /odd/caf\uFFFD, /odd/pipe.");
        assertThat(copy.resolve("empty")).isEmptyFile();
        pane.browser().fetch("/odd/pipe", here.resolve("pipe"));
        window.awaitSaid("is not a regular file");
        renamesWhatWindowsCannotHold(pane, cluster);
    }

    private void renamesWhatWindowsCannotHold(FilesPane pane, RealCluster cluster)
            throws IOException {
        var source = Files.createDirectory(rootfs(cluster).resolve("names"));
        var names =
                Map.ofEntries(
                        Map.entry("xt_MARK.h", "xt_MARK.h"),
                        Map.entry("xt_mark.h", "xt_mark (2).h"),
                        Map.entry("a:b", "a_b (2)"),
                        Map.entry("a_b", "a_b"),
                        Map.entry("..\\up", ".._up"),
                        Map.entry("aux.c", "_aux.c"),
                        Map.entry("end.", "end_"),
                        Map.entry("D/f", "D/f"),
                        Map.entry("d/f", "d (2)/f"));
        Files.createDirectory(source.resolve("D"));
        Files.createDirectory(source.resolve("d"));
        for (var name : names.keySet()) {
            Files.writeString(source.resolve(name), name);
        }
        try (var windows = Jimfs.newFileSystem(Configuration.windows())) {
            var chosen = windows.getPath("C:\\work");
            Desktop.act(() -> pane.browser().fetch(List.of("/names"), chosen));
            window.awaitSaid("Saved as C:\\work\\names. Renamed");
            names.forEach(
                    (name, local) -> assertThat(chosen.resolve("names/" + local)).hasContent(name));
            assertThat(FxThread.ask(() -> ((TextArea) window.find("#files-details")).getText()))
                    .hasLineCount(6)
                    .contains("/names/xt_mark.h → xt_mark (2).h");

            Desktop.act(() ->
                    pane.browser().fetch(List.of("/names/xt_MARK.h", "/names/xt_mark.h"), chosen));
            window.awaitSaid("Saved as C:\\work. Renamed");
            assertThat(chosen.resolve("xt_MARK.h")).hasContent("xt_MARK.h");
            assertThat(chosen.resolve("xt_mark (2).h")).hasContent("xt_mark.h");
        }
    }

    private void keepsLocalFiles(FilesPane pane, Path copies) throws IOException {
        var mine = Files.writeString(copies.resolve("index.html"), "mine");
        Desktop.act(
                () -> pane.browser().fetch(List.of("/site/bin/run", "/site/index.html"), copies));
        window.awaitSaid(mine + " already exists.");
        assertThat(mine).hasContent("mine");
        assertThat(copies.resolve("run")).doesNotExist();
    }

    /// The file that it was to replace stays, and nothing of the upload does.
    private void stopsAnUpload(FilesPane pane, FileCalls files) throws IOException {
        var endless = here.resolve("index.html");
        try (var content = new RandomAccessFile(endless.toFile(), "rw")) {
            content.setLength(1L << 34);
        }
        window.look("/site");
        window.awaitNames("index.html");
        drop(pane, endless);
        window.awaitSaid("/site/index.html already exists.");
        drop(pane, endless);
        window.awaitSaid("MiB of 16 GiB");
        Desktop.act(() -> ((Button) window.find("#files-stop")).fire());

        window.awaitSaid("Stopped.");
        await("no temporary file")
                .atMost(TIMEOUT)
                .untilAsserted(() ->
                        assertThat(files.list("/site")).containsOnlyKeys("bin", "index.html"));
        assertThat(fetched(files, "/site/index.html")).isEqualTo("edited in the console");
        window.look("/");
        window.awaitNames("site");
    }

    /// The file that it was to replace stays here, too.
    private void stopsADownload(FilesPane pane, RealCluster cluster) throws IOException {
        var endless = rootfs(cluster).resolve("endless");
        try (var content = new RandomAccessFile(endless.toFile(), "rw")) {
            content.setLength(1L << 34);
        }
        var folder = Files.createDirectory(here.resolve("downloads"));
        var mine = Files.writeString(folder.resolve("endless"), "mine");
        Desktop.act(() -> pane.browser().fetch("/endless", mine));
        window.awaitSaid("MiB");
        Desktop.act(() -> ((Button) window.find("#files-stop")).fire());
        window.awaitSaid("Stopped.");
        await("no temporary file")
                .atMost(TIMEOUT)
                .untilAsserted(() -> assertThat(folder.toFile().list()).containsOnly("endless"));
        assertThat(mine).hasContent("mine");
        Files.delete(endless);
    }

    private void keepsAMountedDisk(FileCalls files) {
        disks = List.of("/site/bin/");
        window.press("site", "#files-delete");
        window.click("#files-confirm");
        window.awaitSaid("Nothing was deleted: a disk is mounted at /site/bin.");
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
                    window.press("index.html", "#files-delete");
                    window.click("#files-confirm");
                };
        var gestures =
                List.<Runnable>of(
                        () -> drop(pane, upload),
                        () -> Desktop.act(() -> pane.browser().fetch("/site/index.html", download)),
                        delete);
        window.look("/site");
        window.awaitNames("index.html");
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
        window.awaitNames("again");
        gestures.get(1).run();
        window.awaitSaid("Saved as " + download);
        delete.run();
        await("the deletion").atMost(TIMEOUT).until(() -> !window.names().contains("index.html"));
        assertThat(fetched(files, "/site/again")).isEqualTo("again");
        window.look("/");
        window.awaitNames("site");
    }

    private void expectFailure(Runnable gesture) {
        Desktop.act(() -> ((Labeled) window.find("#files-said")).setText(""));
        gesture.run();
        await("its end")
                .atMost(TIMEOUT)
                .until(() -> !FxThread.ask(() -> window.find("#files-stop").isVisible()));
        window.awaitSaid("/1.0/instances/" + INSTANCE + "/files");
    }

    private static Path rootfs(RealCluster cluster) {
        var containers =
                cluster.member("m1").stateDir().resolve("storage-pools/default/containers");
        return containers.resolve(INSTANCE).resolve("rootfs");
    }

    private void obeysTheMarks(FilesPane pane, FileCalls files) throws IOException {
        production = Optional.of(Phrase.of("plan.production", "main"));
        drop(pane, Files.writeString(here.resolve("asked"), "twice"));
        assertThat(window.find("#files-proceed").isDisabled()).isTrue();
        window.click("#files-agreement");
        window.photograph("files-production");
        assertThat(files.stat("/asked")).isEmpty();
        window.click("#files-proceed");
        window.awaitNames("asked");
        production = Optional.empty();

        readOnly = true;
        drop(pane, Files.writeString(here.resolve("refused"), "never"));
        readOnly = false;
        drop(pane, Files.writeString(here.resolve("allowed"), "once"));
        window.awaitNames("allowed");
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

    private void overwrite(FileCalls files, String text) {
        try {
            files.upload(
                    Files.writeString(here.resolve("theirs"), text), "/site/index.html", _ -> {});
        } catch (IOException unwritable) {
            throw new UncheckedIOException(unwritable);
        }
    }
}
