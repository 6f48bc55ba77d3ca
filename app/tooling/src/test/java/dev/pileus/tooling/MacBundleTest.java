package dev.pileus.tooling;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pileus.testkit.Command;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Map;
import javax.imageio.ImageIO;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/// `Pileus.app`, moved out of its archive's folder, with scripts in the place of macOS's programs.
@EnabledOnOs(value = OS.LINUX, disabledReason = "On a Mac the launcher would find a real Java")
class MacBundleTest {
    @TempDir private Path home;
    private Path archive;
    private Path contents;

    @BeforeEach
    void buildAndMove() throws IOException {
        archive = home.toRealPath().resolve("pileus");
        script("pileus/pileus", Files.readString(Path.of("../../installers/launchers/pileus")));
        Files.createFile(archive.resolve("LICENSE"));
        Files.createFile(Files.createDirectory(archive.resolve("lib")).resolve("console.options"));
        Command.of(
                        "../../installers/macos/bundle",
                        archive.toString(),
                        "0.3.0~20260101.1200",
                        "arm64")
                .output();
        var applications = Files.createDirectory(archive.resolveSibling("My Applications"));
        contents =
                Files.move(archive.resolve("Pileus.app"), applications.resolve("Pileus.app"))
                        .resolve("Contents");
        script("bin/osascript", "#!/bin/sh\necho \"$@\"");
    }

    @Test
    void findsJavaForItsProcessorAndNeedsNoOtherFolder() throws IOException {
        installJava("a old", "21", "aarch64");
        installJava("b intel", "25", "x86_64");
        var java = installJava("c right", "25", "aarch64");
        Files.move(archive, home.resolve("Trash"));

        assertThat(openInFinder().exitCode()).isZero();

        var lib = contents.resolve("Resources/lib");
        assertThat(Files.readAllLines(home.resolve("Library/Logs/Pileus.log")))
                .containsExactly(
                        java + "/bin/java",
                        "-Xdock:name=Pileus",
                        "-Xdock:icon=" + lib + "/pileus.icns",
                        "@" + lib + "/console.options",
                        "-cp",
                        lib + "/*",
                        "dev.pileus.desktop.ConsoleMain");
        assertThat(lib.resolve("console.options")).exists();
    }

    @Test
    void showsAnAlertWithoutASuitableJava() throws IOException {
        installJava("old", "1.8", "aarch64");

        var ended = openInFinder();

        assertThat(ended.exitCode()).isOne();
        assertThat(ended.output()).contains("display alert", "needs Java 25 or newer", "arm64");
    }

    @Test
    void theAlertSpeaksTheUsersLanguage() throws IOException {
        script("bin/defaults", "#!/bin/sh\nprintf '(\\n    \"ja-JP\",\\n    en\\n)\\n'");

        assertThat(openInFinder().output()).contains("Java 25 以降が必要です");
    }

    @Test
    void theArchivesLauncherWorksWithoutTheApplication() throws IOException {
        var java = installJava("jdk", "25", "aarch64");

        var output =
                Command.of(archive + "/pileus", "check")
                        .in(Map.of("PATH", "/usr/bin:/bin", "JAVA_HOME", java.toString()))
                        .output();

        assertThat(output).contains(archive + "/lib/*", "CommandMain").doesNotContain("-Xdock");
        assertThat(archive.resolve("lib/console.options")).exists();
    }

    @Test
    void thePropertyListHasANumericVersion() {
        assertThat(contents.resolve("Info.plist"))
                .content()
                .contains("<string>0.3.0</string>")
                .doesNotContain("@");
    }

    @Test
    void theIconHoldsTheSizesThatItsTypesPromise() throws IOException {
        var icon = ByteBuffer.wrap(Files.readAllBytes(contents.resolve("Resources/pileus.icns")));
        assertThat(type(icon)).isEqualTo("icns");
        assertThat(icon.getInt()).isEqualTo(icon.limit());
        var sizes = new ArrayList<String>();
        while (icon.hasRemaining()) {
            var type = type(icon);
            var png = new byte[icon.getInt() - 8];
            icon.get(png);
            sizes.add(type + " " + ImageIO.read(new ByteArrayInputStream(png)).getWidth());
        }

        assertThat(sizes)
                .containsExactly(
                        "ic07 128",
                        "ic08 256",
                        "ic09 512",
                        "ic11 32",
                        "ic12 64",
                        "ic13 256",
                        "ic14 512");
    }

    private static String type(ByteBuffer icon) {
        var letters = new byte[4];
        icon.get(letters);
        return new String(letters, StandardCharsets.US_ASCII);
    }

    private Command.Result openInFinder() {
        return Command.of(contents + "/MacOS/Pileus", "-psn_0_1")
                .in(Map.of("PATH", home + "/bin:/usr/bin:/bin", "HOME", home.toString()))
                .run();
    }

    private Path installJava(String name, String version, String processor) throws IOException {
        var folder = "Library/Java/JavaVirtualMachines/" + name + "/Contents/Home";
        script(
                folder + "/bin/java",
                """
                #!/bin/sh
                case $1 in
                    -version) echo 'openjdk version "%1$s"' >&2 ;;
                    -Xshow*) printf '    %%s\\n' 'java.specification.version = %1$s' 'os.arch = %2$s' >&2 ;;
                    *) printf '%%s\\n' "$0" "$@" ;;
                esac
                """
                        .formatted(version, processor));
        return home.resolve(folder);
    }

    private void script(String name, String text) throws IOException {
        var file = home.resolve(name);
        Files.createDirectories(file.getParent());
        // written by another process: a file that this JVM has open during a fork cannot be run
        Command.of("sh", "-c", "cat >\"$0\" && chmod +x \"$0\"", file.toString())
                .reading(text)
                .output();
    }
}
