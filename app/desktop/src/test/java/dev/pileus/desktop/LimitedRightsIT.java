package dev.pileus.desktop;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pileus.client.ServerCalls.Permission;
import dev.pileus.desktop.actions.Action;
import dev.pileus.desktop.actions.Actions;
import dev.pileus.desktop.base.FxThread;
import dev.pileus.model.cluster.Entity;
import dev.pileus.model.cluster.IdentityView;
import dev.pileus.model.cluster.Subject;
import dev.pileus.model.networks.acl.NetworkAcl;
import dev.pileus.testkit.IncusCluster;
import dev.pileus.testkit.RealIncus;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/// Gives the registered actions the permissions of an LXD viewer, since no peer has identities.
@RealIncus
@ExtendWith(Desktop.class)
class LimitedRightsIT {
    @TempDir private Path settings;

    @Test
    void aViewerKeepsOnlyWhatChangesNothingThroughTheApi(IncusCluster incus) throws Exception {
        var viewer = IdentityView.granting(Set.of(new Permission("server", "/1.0", "viewer")));
        try (var window = LiveConsole.on(incus, settings, image -> image.pending().isEmpty())) {
            var image = window.image().withObservation(viewer);
            var shell = window.console().shell();
            Desktop.act(() -> shell.actions().checkRightsIn(() -> image));
            var subjects =
                    List.<Subject>of(
                            new Entity.Console(),
                            new Entity.Member("m2"),
                            new Entity.Group("default"),
                            new Entity.StoragePool(image.definitions().pools().getFirst().name()),
                            new Entity.Image("default", "ab"),
                            new NetworkAcl.Id("default", "web"));

            window.awaitClickable("#card-m2");
            window.robot().drag(window.middleOf("#card-m2"), window.middleOf("#maintenance-tray"));
            window.awaitNotice("lacks can_edit");
            window.dismissNotices();

            window.click("#nav-members");
            Desktop.act(() -> shell.selection().select(new Entity.Member("m2")));
            window.awaitSaid("Your identity lacks can_edit on the server.");
            window.photographInAllLooks("rights-viewer");

            window.openTab("config");
            window.awaitShown(
                    "the reason in the editor",
                    () ->
                            window.shows("#config-remark")
                                    && window.saidIn("#config-remark")
                                            .toString()
                                            .contains("lacks can_edit"));

            assertThat(
                            FxThread.ask(() ->
                                    subjects.stream()
                                            .flatMap(one -> enabled(shell.actions(), one))
                                            .toList()))
                    .isSubsetOf(
                            "connect.add",
                            "connect.edit",
                            "connect.mark",
                            "token.check",
                            "fleet.show",
                            "cloud.build",
                            "sandbox.up",
                            "planfile.open",
                            "cluster.balance",
                            "connect.rename",
                            "view.raft",
                            "cluster.diagnose",
                            "cluster.report",
                            "log.open",
                            "member.log",
                            "cluster.repair");
        }
    }

    private static Stream<String> enabled(Actions actions, Subject subject) {
        return actions.offeredFor(subject).stream()
                .filter(action -> action.section() != Action.Section.NONE)
                .filter(action -> action.hindrance(subject).isEmpty())
                .map(Action::id);
    }
}
