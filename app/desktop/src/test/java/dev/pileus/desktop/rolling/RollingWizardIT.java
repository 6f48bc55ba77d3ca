package dev.pileus.desktop.rolling;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pileus.desktop.Desktop;
import dev.pileus.desktop.SampleCluster;
import dev.pileus.desktop.SampleConsole;
import dev.pileus.desktop.base.FxThread;
import dev.pileus.model.cluster.Entity;
import dev.pileus.model.hosts.HostAccess.Host;
import dev.pileus.model.hosts.HostAccess.Way;
import dev.pileus.model.rolling.state.RollingRequest.Job;
import dev.pileus.model.rolling.state.RollingRequest.Pace;
import dev.pileus.model.text.Language;
import dev.pileus.model.text.Phrase;
import dev.pileus.model.text.Remark;
import dev.pileus.model.text.Tone;
import dev.pileus.testkit.Slow;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import javafx.scene.control.CheckBox;
import javafx.scene.control.ComboBox;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

@ExtendWith(Desktop.class)
@SuppressWarnings("NullAway.Init") // each test opens the window in the size that it needs
@Slow
class RollingWizardIT {
    @TempDir static Path settings;

    private RollingWindow window;
    private SampleConsole console;

    private void open(String size) {
        window = new RollingWindow(settings, size);
        console = window.console;
        window.wire();
    }

    private void start(Entity entity) {
        Desktop.act(() -> console.shell().actions().run("rolling.start", entity));
        Desktop.settle();
    }

    @AfterEach
    void close() {
        window.close();
    }

    @Test
    void startsAnUpdateOfAProductionClusterOnlyWhenBothStatementsAreTicked() {
        open("1440x900");
        window.production = true;
        start(new Entity.Member("node2"));
        console.awaitSaid("1 of 5 members");
        console.click("#rolling-job-update-and-reboot");
        console.awaitSaid("5 of 5 members");
        window.photographInAllLooks("rolling-wizard-members");
        console.click("#wizard-next");
        console.type("#rolling-command-reboot", "restart-host {member}");
        console.awaitSaid("restart-host node1");
        assertThat(console.says("ssh root@10.0.1.11")).isTrue();
        window.photographInAllLooks("rolling-wizard-hosts");
        console.click("#wizard-next");
        console.awaitSaid("All 5 hosts are reached");
        window.photographInAllLooks("rolling-wizard-checks");
        for (var language : List.of(Language.JAPANESE, Language.ENGLISH)) {
            Desktop.act(() -> console.shell().speak(language));
            console.assertNothingCut(".dialog-card");
        }

        assertThat(window.isDisabled("#wizard-next")).isTrue();
        Desktop.act(((CheckBox) console.node("#rolling-acknowledge"))::fire);
        assertThat(window.isDisabled("#wizard-next")).isTrue();
        console.click("#wizard-agreement");
        console.click("#wizard-next");

        console.awaitSaid("node3 is rebooting");
        window.awaitCalls("start production=true");
        var request = window.control.planned.getLast();
        assertThat(request.job()).isEqualTo(Job.UPDATE_AND_REBOOT);
        assertThat(request.members()).hasSize(5);
        assertThat(request.commands().reboot()).isEqualTo("restart-host {member}");
    }

    @Test
    void dropsTheProposedUpgradeWithAnotherUpdateCommand() {
        open("1100x700");
        start(new Entity.Member("node2"));
        console.click("#rolling-job-update-and-reboot");
        console.click("#wizard-next");
        console.awaitSaid("--with-new-pkgs");
        console.type("#rolling-command-update", "update-daemon");
        assertThat(console.says("--with-new-pkgs")).isFalse();
        console.type("#rolling-command-upgrade", "upgrade-host {member}");
        console.awaitSaid("upgrade-host node1");
    }

    @Test
    @SuppressWarnings("unchecked")
    void refusesBadInputAndAHostThatIsNotReached() {
        open("1100x700");
        window.control.unreached =
                List.of(
                        new Remark(
                                Tone.DANGER,
                                Phrase.verbatim("The host of node4 cannot be used."),
                                Phrase.verbatim("Permission denied (publickey).")));
        start(Entity.ofMembers(List.of("node2", "node4")));
        console.click("#rolling-none");
        assertThat(window.isDisabled("#wizard-next")).isTrue();
        console.click("#rolling-member-node2");
        console.click("#rolling-member-node4");
        console.click("#rolling-job-command");
        console.click("#rolling-evacuate");
        console.click("#rolling-by-domain");
        console.type("#rolling-settle", "soon");
        console.awaitSaid("Give the times as whole numbers.");
        assertThat(window.isDisabled("#wizard-next")).isTrue();
        console.type("#rolling-settle", "5");
        console.photograph("rolling-wizard-members-small");
        console.click("#wizard-next");
        console.awaitSaid("What a host will run");
        assertThat(window.isDisabled("#wizard-next")).isTrue();
        console.type("#rolling-command-command", "uptime");
        Desktop.act(() ->
                ((ComboBox<Optional<Way>>) console.node("#rolling-own-way"))
                        .setValue(Optional.of(Way.BY_HAND)));
        console.awaitSaid("Reached in another way: node2");
        console.photograph("rolling-wizard-hosts-small");
        console.click("#wizard-next");

        console.awaitSaid("Permission denied (publickey).");
        assertThat(window.isDisabled("#wizard-next")).isTrue();
        console.photograph("rolling-wizard-checks-small");
        var request = window.control.planned.getLast();
        assertThat(request.job()).isEqualTo(Job.COMMAND_IN_PLACE);
        assertThat(request.members()).containsExactly("node2", "node4");
        assertThat(request.pace()).isEqualTo(Pace.BY_FAILURE_DOMAIN);
        assertThat(request.limits().settle()).isEqualTo(Duration.ofSeconds(5));
        assertThat(request.access().exceptions()).isEqualTo(Map.of("node2", Host.BY_HAND));

        window.control.unreached = List.of();
        console.click("#rolling-check-again");
        console.awaitSaid("The host is reached");
        console.awaitClickable("#wizard-next");
        assertThat(window.control.calls).isEmpty();
    }

    @Test
    void doesNotOpenOnAReadOnlyConnection() {
        open("1440x900");
        window.readOnly = true;

        start(new Entity.Console());

        console.awaitSaid("This connection is marked read-only");
        assertThat(FxThread.ask(() -> console.shell().dialog().get())).isEmpty();
    }

    @Test
    void keepsItsInputWhenItIsClosedAndShowsWhoIsSilentByThen() {
        open("1440x900");
        start(new Entity.Member("node2"));
        console.type("#rolling-settle", "7");
        console.click("#wizard-next");
        console.type("#rolling-command-reboot", "restart-host {member}");
        console.click("#wizard-cancel");
        console.show(SampleCluster.image());

        start(new Entity.Console());

        console.awaitSaid("1 of 6 members");
        console.awaitSaid("node6 does not answer; last seen");
        console.photograph("rolling-wizard-silent");
        console.click("#wizard-next");
        console.awaitSaid("restart-host node2");
        console.click("#wizard-next");
        console.awaitClickable("#rolling-check-again");
        assertThat(window.control.planned.getLast().limits().settle()).hasSeconds(7);
    }
}
