package dev.pileus.model.backup.files;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.pileus.model.instances.files.FileTransfer.Downloaded;
import java.io.IOException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class LocalExtractionTest {
    @TempDir Path backups;
    @TempDir Path place;
    @TempDir Path outside;

    private final ArchivedTree web = ArchivedTree.instance(Map.of());

    private LocalExtraction extraction() throws IOException {
        return new LocalExtraction(FileIndex.scan(web.write(backups), _ -> {}), _ -> {});
    }

    private Downloaded extract(String path) throws IOException {
        return extraction().to(path, place.resolve("copy"), false);
    }

    @Test
    void copiesAFolderWithoutSetIdsOrDevices() throws IOException {
        web.with(06777, 0).file("d/tool", "run").hardLink("d/same", "d/tool").device("d/null");
        web.with(0700, 0).folder("d/private").with(0400, 0).file("d/private/key", "");

        var result = extract("/d");

        assertThat(result.missing()).containsExactly("/d/null");
        assertThat(place.resolve("copy/same")).hasContent("run");
        assertThat(List.of(mode("tool"), mode("private"), mode("private/key")))
                .containsExactly(0755, 0700, 0600);
        assertThat(Files.getLastModifiedTime(place.resolve("copy/private")))
                .isEqualTo(FileTime.from(ArchivedTree.MODIFIED));
    }

    private int mode(String path) throws IOException {
        return (int) Files.getAttribute(place.resolve("copy/" + path), "unix:mode") & 07777;
    }

    @Test
    void writesNothingOutsideTheChosenPlace() throws IOException {
        var victim = Files.writeString(outside.resolve("victim"), "mine");
        web.file("../up", "x")
                .file("a/../../../up", "x")
                .file("//" + victim, "x")
                .link("through", outside.toString())
                .file("through/victim", "x")
                .link("twice", victim.toString())
                .file("twice", "last")
                .hardLink("hard", "//" + victim)
                .link("absolute", victim.toString())
                .link("relative", "../../" + outside.getFileName());

        var result = extract("/");

        assertThat(outside.toFile().list()).containsExactly("victim");
        assertThat(victim).hasContent("mine");
        assertThat(place.toFile().list()).containsExactly("copy");
        assertThat(place.resolve("copy").toFile().list()).containsOnly("through", "twice");
        assertThat(place.resolve("copy/through/victim")).hasContent("x");
        assertThat(place.resolve("copy/twice")).hasContent("last");
        assertThat(result.missing()).hasSize(3).contains("/hard", "/absolute → " + victim);
    }

    @Test
    void keepsLinksOnlyWithinTheCopy() throws IOException {
        web.file("etc/available/site", "site")
                .link("etc/enabled/site", "/etc/available/site")
                .link("etc/here", ".")
                .link("etc/up", "here/..");

        var result = extract("/etc");

        assertThat(Files.readSymbolicLink(place.resolve("copy/enabled/site")))
                .hasToString("../available/site");
        assertThat(Files.readSymbolicLink(place.resolve("copy/here"))).hasToString(".");
        assertThat(result.missing()).containsExactly("/etc/up → here/..");
    }

    @Test
    void keepsFilesApartWhoseNamesThisComputerCannotWrite() throws IOException {
        web.file("a\udce8", "1").file("a\udce9", "2").file("a_", "3");

        var result = extract("/");

        assertThat(result.renamed()).containsOnlyKeys("/a\udce8", "/a\udce9");
        assertThat(List.of("a_ (2)", "a_ (3)", "a_"))
                .map(name -> Files.readString(place.resolve("copy").resolve(name)))
                .containsExactly("1", "2", "3");
    }

    @Test
    void copiesSeveralPathsIntoAFolder() throws IOException {
        web.file("usr/lib/a", "a").link("lib", "usr/lib");

        extraction().into(List.of("/lib", "/lib/a"), place);

        assertThat(place.toFile().list()).containsOnly("lib", "a");
        assertThat(List.of(place.resolve("a"), place.resolve("lib/a")))
                .map(Files::readString)
                .containsOnly("a");
    }

    @Test
    void leavesNothingIfTheArchiveChangesAfterTheScan() throws IOException {
        web.file("a", "first").file("b", "second");
        var extraction = extraction();
        var old = Files.writeString(place.resolve("old"), "mine");
        ArchivedTree.damage(backups, "second", "broken");

        assertThat(FileIndexTest.failure(() -> extraction.to("/a", old, true)))
                .contains("is damaged");

        assertThat(place.toFile().list()).containsExactly("old");
        assertThat(old).hasContent("mine");
    }

    @Test
    void neverReplacesALink() throws IOException {
        web.file("a", "theirs");
        var old = Files.writeString(outside.resolve("old"), "mine");
        var link = Files.createSymbolicLink(place.resolve("link"), old);

        assertThatThrownBy(() -> extraction().to("/a", link, true))
                .isInstanceOf(FileAlreadyExistsException.class);
        assertThat(link).isSymbolicLink().hasContent("mine");
    }

    @Test
    void keepsAFileThatAppearsMeanwhile() throws IOException {
        var index = FileIndex.scan(web.file("a", "theirs").write(backups), _ -> {});
        var target = place.resolve("a");
        var extraction =
                new LocalExtraction(
                        index,
                        _ -> assertThat(target.toFile().mkdir() || Files.exists(target)).isTrue());

        assertThatThrownBy(() -> extraction.to("/a", target, false))
                .isInstanceOf(FileAlreadyExistsException.class);
        assertThat(place.toFile().list()).containsExactly("a");
    }
}
