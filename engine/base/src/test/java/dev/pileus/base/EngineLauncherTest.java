package dev.pileus.base;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class EngineLauncherTest {
    @TempDir private Path folder;

    @Test
    void startsTheProgramsOfAPackageThroughItsScript() {
        var script = folder.resolve("pileus").toString();

        assertThat(new EngineLauncher(script).admin()).containsExactly(script);
        assertThat(new EngineLauncher(script).daemon()).containsExactly(script, "engine", "daemon");
    }

    @Test
    void startsTheProgramsOfAnArchiveWithoutAShell() throws IOException {
        var programs = Files.createDirectories(folder.resolve("lib/engine"));
        var launcher = new EngineLauncher(folder.resolve("pileus.cmd").toString());

        assertThat(launcher.daemon().getFirst()).startsWith(System.getProperty("java.home"));
        assertThat(launcher.daemon())
                .contains("@" + programs.resolve("daemon.options"))
                .endsWith("-jar", programs.resolve("daemon.jar").toString());
        assertThat(launcher.admin()).contains("-Dpileus.door=" + launcher.script());
    }
}
