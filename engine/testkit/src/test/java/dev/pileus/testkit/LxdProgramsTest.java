package dev.pileus.testkit;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class LxdProgramsTest {
    @Test
    void saysThatTheVariableIsAbsent() {
        var programs = new LxdPrograms(Optional.empty());

        assertThat(programs.program("lxd")).isEqualTo("lxd");
        assertThat(programs.describe()).startsWith("PILEUS_LXD is not set");
    }

    @Test
    void anEmptyFolderDoesNotFallBackToTheDistribution(@TempDir Path folder) {
        var programs = new LxdPrograms(Optional.of(folder));

        assertThat(programs.program("lxc")).isEqualTo(folder.resolve("lxc").toString());
        assertThat(ProgramPaths.find(programs.program("lxc"))).isEmpty();
        assertThat(programs.advice()).contains("PILEUS_LXD");
    }
}
