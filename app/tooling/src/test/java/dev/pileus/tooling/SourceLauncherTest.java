package dev.pileus.tooling;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pileus.testkit.Command;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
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

    private static Command.Result launch(String options) {
        return Command.of("bash", "-c", SCRIPT + options).run();
    }
}
