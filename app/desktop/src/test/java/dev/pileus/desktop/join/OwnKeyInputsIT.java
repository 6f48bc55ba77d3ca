package dev.pileus.desktop.join;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pileus.client.Endpoint;
import dev.pileus.desktop.Desktop;
import dev.pileus.desktop.SampleConsole;
import dev.pileus.desktop.base.FxThread;
import dev.pileus.desktop.shell.Content;
import dev.pileus.desktop.wizards.Form;
import dev.pileus.model.forecast.Scene;
import dev.pileus.model.forecast.Software;
import dev.pileus.model.hosts.HostView;
import dev.pileus.model.join.ServerReview;
import dev.pileus.model.join.check.KeyChoice;
import dev.pileus.model.join.server.OwnKeys;
import dev.pileus.model.join.server.ServerSurvey;
import dev.pileus.model.join.token.MemberSettings;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

@ExtendWith(Desktop.class)
class OwnKeyInputsIT {
    @Test
    void asksForConsentToAScanWithoutAShell(@TempDir Path settings) throws Exception {
        var image = Scene.of(Software.INCUS_NEWEST, "m1").pool("data", "zfs").image();
        var inputs = new OwnKeyInputs(image);
        var server =
                new ServerSurvey(
                        image,
                        Endpoint.parse("unix:/socket"),
                        Optional.empty(),
                        Map.of(),
                        HostView.NONE,
                        true);
        var review =
                new ServerReview(
                        server,
                        new KeyChoice(OwnKeys.NONE, OwnKeys.NONE),
                        "",
                        List.of(),
                        List.of());
        Content page =
                (messages, shown) -> {
                    var form = new Form(messages, shown);
                    inputs.addTo(
                            form, new OwnKeyInputs.Offers(review, MemberSettings.none()), true);
                    return form.node();
                };
        try (var console = SampleConsole.usual(settings)) {
            Desktop.act(() -> console.shell().dialog().set(Optional.of(page)));
            console.click("#join-key-data-source-scan");
            assertThat(FxThread.ask(inputs::chosen)).isEqualTo(Map.of("pool:data:scan", "true"));

            console.type("#join-key-data-source", "tank");
            assertThat(FxThread.ask(inputs::chosen)).isEqualTo(Map.of("pool:data:source", "tank"));
        }
    }
}
