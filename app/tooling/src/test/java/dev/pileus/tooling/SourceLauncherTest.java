package dev.pileus.tooling;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pileus.testkit.Command;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@EnabledOnOs(value = OS.LINUX, disabledReason = "Runs the launcher with bash")
class SourceLauncherTest {
    /// Replaces the steps that install, build and start programs.
    private static final String SCRIPT =
            """
            . ../../pileus help >/dev/null
            for step in need_jdk need_drawing want_containers satisfy build_if_changed engine
            do eval "$step() { :; }"; done
            has_display() { false; }
            build_tooling() { printf 'built '; }
            console_with() { echo "${2##*.}" "${@:3}"; }
            open_console \
            """;

    @ParameterizedTest
    @CsvSource({
        "--connect lab --tour out, built Tour out --connect lab",
        "--tour=out --connect=lab, built Tour out --connect lab",
        "--measure --connect lab, built Measurement --any-cluster --connect lab",
        "--sandbox --tour out, built Tour out --socket-from-stdin",
        "--connect lab --shot a.png, ConsoleMain --connect lab --shot a.png"
    })
    void startsTheClassThatTheOptionsSelect(String options, String expected) {
        assertThat(launch(options).output().strip()).isEqualTo(expected);
    }

    @ParameterizedTest
    @CsvSource({
        "--tour, takes a folder",
        "--measure, need --connect",
        "--measure --tour out, only one"
    })
    void refusesMisuseBeforeBuilding(String options, String expected) {
        var result = launch(options);

        assertThat(result.exitCode()).isEqualTo(2);
        assertThat(result.errors()).contains(expected);
        assertThat(result.output()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({
        "tour --out pictures, tooling.TourMain --out pictures",
        "bench console --no-history 10, tooling.ConsoleBenchMain --no-history 10",
        "bench --rounds 1, bench.BenchMain --rounds 1",
        "tool LargeCluster folder, bench.LargeCluster folder"
    })
    void becomesTheProgramOfACommand(String command, String expected) {
        var script =
                """
                . ../../pileus help >/dev/null
                for step in need_drawing prepare_engine build_tooling build_bench curl
                do eval "$step() { :; }"; done
                jvm() { java=(echo); }
                %s
                echo still the shell
                """
                        .formatted(command);

        assertThat(Command.of("bash", "-c", script).output().strip())
                .isEqualTo("dev.pileus." + expected);
    }

    @Test
    void discardsTheJarsOfAnotherVersionBeforeABuild(@TempDir Path root) throws IOException {
        Files.writeString(root.resolve("pom.xml"), "    <revision>0.6.0</revision>\n");
        var jars = Files.createDirectories(root.resolve("engine/server/target/app"));
        for (var name : List.of("pileus-api-0.6.0-SNAPSHOT", "pileus-api-0.6.0", "jetty-12")) {
            Files.createFile(jars.resolve(name + ".jar"));
        }
        var script = ". ../../pileus help; root=$1; maven_on() { :; }; maven package";

        Command.of("bash", "-c", script, "bash", root.toString()).output();

        assertThat(jars.toFile().list())
                .containsExactlyInAnyOrder("pileus-api-0.6.0.jar", "jetty-12.jar");
    }

    private static Command.Result launch(String options) {
        return Command.of("bash", "-c", SCRIPT + options).run();
    }
}
