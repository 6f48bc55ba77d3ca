package dev.pileus.command;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pileus.api.Product;
import dev.pileus.model.hosts.HostCommands;
import dev.pileus.model.hosts.UpdateCommands;
import org.junit.jupiter.api.Test;
import picocli.CommandLine;

class HostOptionsTest {
    private final HostCommands preset = HostCommands.usual(Product.INCUS);
    private final UpdateCommands usual = UpdateCommands.parse(preset.update());

    @Test
    void dropsThePresetsUpgradeWithAnotherUpdateCommand() {
        assertThat(options().fromPreset(preset)).isEqualTo(preset);
        assertThat(options("--update-command", "mine").fromPreset(preset).update())
                .isEqualTo("mine");
    }

    @Test
    void replacesOrClearsTheUpgrade() {
        assertThat(
                        options("--update-command", "a", "--upgrade-command", "b")
                                .fromPreset(preset)
                                .update())
                .isEqualTo(new UpdateCommands("a", "b").text());
        assertThat(options("--upgrade-command", "").fromPreset(preset).update())
                .isEqualTo(usual.daemon());
    }

    @Test
    void keepsTheUpgradeOfASavedRun() {
        assertThat(options("--update-command", "mine").commands(preset).update())
                .isEqualTo(new UpdateCommands("mine", usual.otherPackages()).text());
    }

    private static HostOptions options(String... arguments) {
        return CommandLine.populateCommand(new HostOptions(), arguments);
    }
}
