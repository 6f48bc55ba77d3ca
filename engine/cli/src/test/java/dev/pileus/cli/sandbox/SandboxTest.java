package dev.pileus.cli.sandbox;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.pileus.cli.base.CommandException;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.OptionalInt;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SandboxTest {
    @TempDir Path place;

    @Test
    void aPortInUseLeavesNoSandboxThatWouldInsistOnIt() throws IOException {
        var folder = new SandboxFolder(place);
        try (var taken = taken()) {
            assertThatThrownBy(
                            () -> sandbox(folder).up(3, taken.getLocalPort(), OptionalInt.empty()))
                    .isInstanceOf(CommandException.class)
                    .hasMessageEndingWith("choose another first port with --port");
        }
        assertThat(folder.members()).isEmpty();
    }

    @Test
    void aSandboxKeepsItsPorts() throws IOException {
        var folder = new SandboxFolder(place);
        try (var taken = taken()) {
            folder.make(2, taken.getLocalPort());
            assertThatThrownBy(() -> sandbox(folder).up(2, 1, OptionalInt.empty()))
                    .isInstanceOf(CommandException.class)
                    .hasMessage(
                            "something else listens on 127.0.0.1:%d, end it, or make another sandbox with --dir",
                            taken.getLocalPort());
        }
    }

    @Test
    void saysHowToStopThisSandboxAndNoOther() {
        var members = new SandboxFolder(place).members(1, 18443);
        assertThat(SandboxReport.of(" --dir /else", members))
                .endsWith("./pileus sandbox up --dir /else\n");
    }

    @Test
    void measuresTheSocketPathInBytes() {
        assumeTrue("UTF-8".equals(System.getProperty("sun.jnu.encoding")));
        var folder = new SandboxFolder(place.resolve("雲".repeat(32)));
        assertThatThrownBy(() -> folder.make(1, 18443))
                .isInstanceOf(CommandException.class)
                .hasMessageContaining("too long for unix sockets");
        assertThat(folder.members()).isEmpty();
    }

    @Test
    void refusesToAdoptAFolderThatItWouldLaterDelete() throws IOException {
        var notes =
                Files.writeString(
                        Files.createDirectory(place.resolve("m2")).resolve("notes"), "mine");
        var folder = new SandboxFolder(place);
        folder.make(1, 18443);
        Files.writeString(place.resolve("m1/daemon.log"), "started");

        assertThatThrownBy(() -> folder.make(2, 18443))
                .hasMessageContaining("m2 exists and is not part of the sandbox");
        sandbox(folder).down(true);

        assertThat(notes).hasContent("mine");
        assertThat(place.toFile().list()).containsExactly("m2");
    }

    @Test
    void deletesNothingInAFolderWithoutASandbox() throws IOException {
        Files.createDirectory(place.resolve("m1"));
        Files.writeString(place.resolve("lock"), "mine");

        sandbox(new SandboxFolder(place)).down(true);

        assertThat(place.toFile().list()).containsExactlyInAnyOrder("m1", "lock");
    }

    private static ServerSocket taken() throws IOException {
        return new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
    }

    private static Sandbox sandbox(SandboxFolder folder) {
        return new Sandbox(folder, state -> List.of("false"), line -> {});
    }
}
